/* Tests how settings are found in the output of the commands that show them. */
#include <stdarg.h>
#include <stddef.h>
#include <stdint.h>
#include <setjmp.h>
#include <cmocka.h>

#include <string.h>

#include "import/setting_output.h"
#include "lib/given.h"
#include "model/assumed_setting.h"
#include "model/names.h"

#define COUNT(array) (sizeof(array) / sizeof(*(array)))

/* Outputs of real servers, if a version is named. */
static const struct {
	const char *run, *names[3], *expect[4], *text;
	enum setting_lookup answer;
	const char *value;
} outputs[] = {
	/* PostgreSQL 15.18 */
	{"psql -xAc x", {"synchronous_commit"}, {"on", "remote_write"}, "synchronous_commit|on\n", SETTING_EXPECTED, "on"},
	{"psql -xAc x", {"synchronous_commit"}, {"on"}, "synchronous_commit|on\nRole|app\nSettings|synchronous_commit=off\n",
	 SETTING_DIFFERS, "off"},
	{"psql -xAc x", {"synchronous_standby_names"}, {"ANY 1 (*"}, "synchronous_standby_names|ANY 1 (s1)\n",
	 SETTING_EXPECTED, "ANY 1 (s1)"},
	{"psql -xAc x", {"synchronous_standby_names"}, {"ANY 1 (*"}, "synchronous_standby_names|\n", SETTING_DIFFERS, ""},
	/* Patroni 3.0.2 */
	{"patronictl show-config", {"synchronous_mode"}, {"true"}, "loop_wait: 10\nsynchronous_mode: true\nttl: 30\n",
	 SETTING_EXPECTED, "true"},
	{"patronictl show-config", {"pause"}, {"false", "absent"}, "+ patronictl show-config\nttl: 30\n", SETTING_EXPECTED, ""},
	{"patronictl show-config", {"synchronous_mode"}, {"true"}, "+ patronictl show-config\nsynchronous_mode_strict: true\n",
	 SETTING_MISSING, ""},
	{"patronictl show-config", {"synchronous_mode"}, {"true"}, "+ patronictl show-config\nsh: patronictl: not found\n",
	 SETTING_UNKNOWN, ""},
	{"patronictl show-config", {"synchronous_mode"}, {"true"}, "+ psql -l\nttl: 30\n", SETTING_UNKNOWN, ""},
	/* MariaDB 10.11.19 */
	{"mysql -e x", {"new_name", "Rpl_semi_sync_master_status"}, {"ON"}, "Variable_name\tValue\nRpl_semi_sync_master_status\tOFF\n",
	 SETTING_DIFFERS, "OFF"},
	{"mariadb -Ne x", {"pc.ignore_sb"}, {"false"}, "wsrep_provider_options\tpc.ignore_quorum = true; pc.ignore_sb = false; x = 1\n",
	 SETTING_EXPECTED, "false"},
	/* Redis 7.0.15: the value is on the next line */
	{"redis-cli CONFIG GET x", {"appendonly"}, {"no"}, "appendfsync\neverysec\nappendonly\nno\n", SETTING_EXPECTED, "no"},
	{"redis-cli CONFIG GET x", {"save"}, {"?*"}, "save\n3600 1 300 100 60 10000\n", SETTING_EXPECTED, "3600 1 300 100 60 10000"},
	{"redis-cli CONFIG GET x", {"save"}, {"?*"}, "save\n\n", SETTING_DIFFERS, ""},
	{"redis-cli CONFIG GET x", {"save"}, {"?*"}, "save\n+ redis-cli\n", SETTING_DIFFERS, ""},
	/* RabbitMQ 3.10.8, NATS 2.9.10, ZooKeeper 3.8.0 */
	{"rabbitmqctl environment", {"net_ticktime"}, {"60"}, " {kernel,\n  [{net_ticktime,60},\n", SETTING_EXPECTED, "60"},
	{"curl -s x", {"storage"}, {"file", "[0-9]*"}, "{\"storage\": 0, \"config\": {\"storage\": \"memory\"}}", SETTING_DIFFERS, "memory"},
	{"curl -s x", {"zookeeper.forceSync"}, {"yes", "absent"}, "  \"zookeeper.forceSync\" : \"no\",\n", SETTING_DIFFERS, "no"},
	/* Kafka: the value of the topic, not those that it hides */
	{"kafka-configs.sh x", {"min.insync.replicas"}, {"2"},
	 "  min.insync.replicas=2 sensitive=false synonyms={DEFAULT_CONFIG:min.insync.replicas=1}\n", SETTING_EXPECTED, "2"},
	{"kafka-configs.sh x", {"min.insync.replicas"}, {"2"}, "  min.insync.replicas=1 sensitive=false synonyms={}\n",
	 SETTING_DIFFERS, "1"},
	/* flags */
	{"ps -ww", {"--unsafe-no-fsync"}, {"false", "absent"}, "etcd --unsafe-no-fsync --data-dir data\n", SETTING_DIFFERS, "true"},
	{"ceph osd dump", {"noout"}, {"false", "absent"}, "flags noout,sortbitwise\n", SETTING_DIFFERS, "true"},
};

static enum setting_lookup find(const char *text, const char *service, const struct assumed_setting *a,
                                struct setting_in_output *ret)
{
	struct model *m = given_model("faultline: 1\nlevels: [node]\ntopology: [n1]\nservices:\n  db: {replicas: [n1]}\n"
	                              "  crm: {replicas: [n1]}\n  old one: {replicas: [n1]}\n  new: {replicas: [n1]}\n"
	                              "  orders: {replicas: [n1]}\n  kafka: {groups: {logs-0: [n1], logs-1: [n1]}}\n");
	enum setting_lookup answer =
		setting_output_find(text, strlen(text), m, service_named(m, service, strlen(service)), a, ret);

	model_free(m);
	return answer;
}

static void each_system__has_its_own_form(void **state)
{
	(void)state;
	for (size_t i = 0; i < COUNT(outputs); i++) {
		struct assumed_setting a = {.names = outputs[i].names, .expect = outputs[i].expect, .run = outputs[i].run};
		struct setting_in_output is;

		while (a.nnames < COUNT(outputs[i].names) && a.names[a.nnames])
			a.nnames++;
		while (a.nexpect < COUNT(outputs[i].expect) && a.expect[a.nexpect])
			a.nexpect++;
		enum setting_lookup answer = find(outputs[i].text, "db", &a, &is);
		if (answer != outputs[i].answer || strcmp(is.value, outputs[i].value) != 0)
			fail_msg("%zu: %s in '%s' is %d '%s'", i, a.names[0], outputs[i].text, (int)answer, is.value);
	}
}

static void output__belongs_to_the_services_before_it(void **state)
{
	static const char text[] = "+ : shop crm\nfsync|on\n+ : 'old one'\nfsync|off\n";
	struct assumed_setting a = {.names = (const char *const[]){"fsync"}, .nnames = 1,
	                            .expect = (const char *const[]){"on"}, .nexpect = 1, .run = "psql"};
	struct setting_in_output is;

	(void)state;
	assert_true(setting_output_is_known(text, strlen(text)));
	assert_int_equal(find(text, "crm", &a, &is), SETTING_EXPECTED);
	assert_int_equal(find(text, "old one", &a, &is), SETTING_DIFFERS);
	assert_int_equal(is.line, 4);
	assert_int_equal(find(text, "new", &a, &is), SETTING_UNKNOWN);
}

/* A topic can have another value than the brokers. */
static void settings_of_topics__belong_to_their_services(void **state)
{
	static const char brokers[] = "All configs for broker 1 are:\n  min.insync.replicas=1 sensitive=false\n",
	                  topics[] = "All configs for topic orders are:\n  min.insync.replicas=2 sensitive=false\n"
	                             "All configs for topic logs are:\n  min.insync.replicas=3 sensitive=false\n"
	                             "All configs for broker 1 are:\n  min.insync.replicas=1 sensitive=false\n";
	struct assumed_setting a = {.names = (const char *const[]){"min.insync.replicas"}, .nnames = 1,
	                            .expect = (const char *const[]){"2"}, .nexpect = 1,
	                            .run = "kafka-configs.sh --describe --all --entity-type topics"};
	struct setting_in_output is;

	(void)state;
	assert_int_equal(find(topics, "orders", &a, &is), SETTING_EXPECTED);
	assert_int_equal(find(topics, "kafka", &a, &is), SETTING_DIFFERS);
	assert_string_equal(is.value, "3");
	assert_int_equal(find(brokers, "orders", &a, &is), SETTING_DIFFERS);
	a.pos.line = 1; /* the file has the value of the topic */
	assert_int_equal(find(brokers, "orders", &a, &is), SETTING_UNKNOWN);
}

int main(void)
{
	const struct CMUnitTest tests[] = {
		cmocka_unit_test(each_system__has_its_own_form),
		cmocka_unit_test(output__belongs_to_the_services_before_it),
		cmocka_unit_test(settings_of_topics__belong_to_their_services),
	};

	return cmocka_run_group_tests(tests, NULL, NULL);
}
