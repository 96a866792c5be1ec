/* doubtful_files - pieces of placement files with doubts, to be joined as string literals */
#ifndef TESTS_DOUBTFUL_FILES_H
#define TESTS_DOUBTFUL_FILES_H

/* More services can follow each of these. */
#define ZONES \
	"faultline: 1\nlevels: [zone, node]\n" \
	"topology: {a: [a1], b: [b1], c: [c1], d: [d1], e: [e1], x: [x1, x2, x3]}\nservices:\n"
#define THREE ZONES ETCD("db", "a1, b1, c1")
#define FIVE ZONES ETCD("db", "a1, b1, c1, d1, e1")
#define WITH_RTO(rto) ZONES "  db: {system: etcd, rto: " rto ", replicas: [a1, b1, c1, d1, e1]}\n"

#define NEEDS_DB "  app: {system: stateless, needs: [db], replicas: [x1, x2]}\n"
#define ETCD(name, replicas) \
	"  " name ": {system: etcd, survive: [zone], replicas: [" replicas "]}\n"

#define DOUBTS "doubts:\n"
#define DOUBT(id, keys) "  " id ": {text: it is unknown, " keys "}\n"
#define DOWN(machine) DOUBT("down-" machine, "reading: state, machines: [" machine "]")
#define UNLOCATED(machine) \
	DOUBT("zone-" machine, "reading: location, level: zone, machines: [" machine "]")
#define UNSEEN(machine) DOUBT("unseen", "reading: more, machines: [" machine "]")
#define VALUE(services, value) \
	DOUBT("value", "reading: value, services: [" services "], else: {" value "}")

#endif
