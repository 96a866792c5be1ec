- name: kafka-in-a-statefulset-has-one-copy-unless-stated
  why: That is Kafka's default. Only configuration that the files don't show may say more.
  shell: |
    brokers() { # CONTAINER-KEYS [VOLUME]
      workload StatefulSet log 3 "apache/kafka$1"
      spread log
      [ -z "${2:-}" ] || echo "      volumes: [{name: v, $2}]"
    }
    single() { run 1 check a.yaml; says 'warning\[FL430'; says 'sets no default.replication.factor'; }
    brokers '' >a.yaml; single
    brokers '' 'secret: {secretName: log-tls}' >a.yaml; single
    brokers '' 'configMap: {name: conf}' >a.yaml; run 0 check a.yaml; says 'note\[FL605'
    printf -- '---\napiVersion: v1\nkind: ConfigMap\nmetadata: {name: conf}\ndata: {server.properties: num.partitions=3}\n' >>a.yaml
    single
    change a.yaml s/num.partitions/default.replication.factor/; run 0 check a.yaml
    for source in 'secret: {secretName: log-config}' 'projected: {sources: [{configMap: {name: conf}}]}'; do
      brokers '' "$source" >a.yaml; run 0 check a.yaml
    done
    brokers ', envFrom: [{configMapRef: {name: conf}}]' >a.yaml; run 0 check a.yaml
    brokers ', env: [{name: KAFKA_DEFAULT_REPLICATION_FACTOR, value: "3"}]' >a.yaml; run 0 check a.yaml

- name: strimzi-has-the-defaults-and-racks-of-kafka
  shell: |
    cluster() { # RACK CONFIG [POOL-TEMPLATE]
      cat <<END
    apiVersion: kafka.strimzi.io/v1
    kind: Kafka
    metadata: {name: bus}
    spec:
      kafka:
        rack: {$1}
        config: {$2}
        template: {pod: {topologySpreadConstraints: [{maxSkew: 1, minDomains: 3, topologyKey: topology.kubernetes.io/zone,
          whenUnsatisfiable: DoNotSchedule, labelSelector: {matchLabels: {tier: brokers}}}]}}
    ---
    apiVersion: kafka.strimzi.io/v1
    kind: KafkaNodePool
    metadata: {name: main, labels: {strimzi.io/cluster: bus, tier: brokers, app.kubernetes.io/component: log}}
    spec: {replicas: 6, roles: [broker], storage: {type: jbod}, template: {${3:-}}}
    END
    }
    zone='topologyKey: topology.kubernetes.io/zone' three='default.replication.factor: 3, min.insync.replicas: 2'
    cluster "$zone" "$three" 'kafkaContainer: {}' >a.yaml; run 0 check a.yaml
    # the older API may be that of an operator that doesn't merge templates
    sed s,/v1,/v1beta2, a.yaml >b.yaml; run 1 check b.yaml; says FL601; lacks preference
    sed 's,{tier: brokers},{app.kubernetes.io/part-of: strimzi-bus},' a.yaml >b.yaml; run 0 check b.yaml
    sed 's,{tier: brokers},{app.kubernetes.io/component: log},' a.yaml >b.yaml; run 1 check b.yaml; says 'set labelSelector'
    cluster "$zone" "$three" 'pod: {metadata: {}}' >a.yaml; run 1 check a.yaml; says FL601
    cluster "$zone" '' >a.yaml; run 1 check a.yaml; says 'by default, default.replication.factor: 1'
    cluster "$zone" 'default.replication.factor: 5, min.insync.replicas: 3' >a.yaml
    run 1 check a.yaml; says 'by default, offsets.topic.replication.factor: 3'
    cluster 'topologyKey: topology.kubernetes.io/region' "$three" >a.yaml; run 1 check a.yaml; says 'error\[FL601'
    for rack in 'topologyKey: example.com/rack' 'type: environment-variable, envVarName: RACK'; do
      cluster "$rack" "$three" >a.yaml; run 1 check a.yaml; says 'warning\[FL430'; lacks 'error\['
      sed 's/replicas: 6/replicas: 3/' a.yaml >b.yaml; run 0 check b.yaml
      change a.yaml 's,name: main\,,& annotations: {faultline/zone-aware: "true"}\,,'; run 0 check a.yaml
    done

- name: an-unknown-database-is-in-doubt-if-a-quorum-would-fail
  shell: |
    database() { # REPLICAS RULE
      workload StatefulSet db "$1" example/db
      "$2" db
      echo '  volumeClaimTemplates: [{metadata: {name: data}}]'
    }
    for replicas in 2 3 5; do
      database $replicas spread >a.yaml; run 0 check --nodes 3x2 a.yaml; says 'note\[FL605.*one pod were enough'
    done
    database 4 spread >a.yaml; run 1 check --nodes 3x2 a.yaml; says 'one zone can have 2 of its 4 pods'
    database 3 one_per_node >a.yaml; run 1 check --nodes 3x2 a.yaml; says 'warning\[FL430'; says 'faultline/system: raft'
    run 0 check --nodes 1x3 a.yaml
    change a.yaml 's,^  name: db,&\n  annotations: {faultline/system: raft},'; run 1 check --nodes 3x2 a.yaml; says 'error\[FL601'
    change a.yaml s/raft/multi-master/; run 0 check --nodes 3x2 a.yaml

- name: routers-and-brokers-have-no-vote
  shell: |
    pair() { { workload StatefulSet x 2 "$2"; spread x; } >a.yaml; run "$1" check a.yaml; } # STATUS CONTAINER
    pair 0 'mongo, command: [mongos, -f, /etc/router.conf]'
    pair 0 'mongo, command: [sh, -c, "sleep 5; mongos --configdb=cfg/a:1"]'
    pair 1 'mongo, command: [sh, -c, "until mongosh --host mongos; do sleep 1; done; exec mongod --replSet a"]'
    pair 1 'mongo, args: [--replSet, mongos]'
    pair 0 'apachepulsar/pulsar, command: [sh, -c, "bin/pulsar zookeeper-shell ls /; exec bin/pulsar broker"]'
    pair 1 'apachepulsar/pulsar, command: [sh, -c, "exec bin/pulsar zookeeper"]'

- name: a-budget-without-pods-only-fails-if-one-is-missing
  shell: |
    { workload Deployment web 3 nginx; budget web 1; budget witness 1; echo ---; workload Deployment job 1 nginx; } >a.yaml
    run 0 check a.yaml; says 'note\[FL604'
    change a.yaml 's/replicas: 1/replicas: 2/'
    run 1 check a.yaml; says "warning\[FL604.*'job'"
