- anchors:
    - &get-nodes
      tool: kubectl
      words: get nodes
      out:
        apiVersion: v1
        items:
          - apiVersion: v1
            kind: Node
            metadata: {name: w1, labels: {topology.kubernetes.io/zone: z1}}
            status: {conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Node
            metadata: {name: w2, labels: {topology.kubernetes.io/zone: z2}}
            status: {conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Node
            metadata: {name: w3, labels: {topology.kubernetes.io/zone: z3}}
            status: {conditions: [{type: Ready, status: 'True'}]}
        kind: List
        metadata: {resourceVersion: ''}
    - &get-pods
      tool: kubectl
      words: get pods
      out:
        apiVersion: v1
        items:
          - apiVersion: v1
            kind: Pod
            metadata: {name: zk-0, namespace: db, ownerReferences: [{kind: StatefulSet, name: zk}]}
            spec: {nodeName: w1, containers: [{name: main, image: 'zookeeper:3.9'}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: zk-1, namespace: db, ownerReferences: [{kind: StatefulSet, name: zk}]}
            spec: {nodeName: w2, containers: [{name: main, image: 'zookeeper:3.9'}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: zk-2, namespace: db, ownerReferences: [{kind: StatefulSet, name: zk}]}
            spec: {nodeName: w3, containers: [{name: main, image: 'zookeeper:3.9'}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
        kind: List
        metadata: {resourceVersion: ''}
    - &get-pods-of-kubernetes-pods-forbidden
      tool: kubectl
      words: get pods
      out: {apiVersion: v1, items: [], kind: List, metadata: {resourceVersion: ''}}
      err: |
        Error from server (Forbidden): pods is forbidden: User "ana" cannot list resource "pods" at the cluster scope
      status: 1
    - &get-pods-of-budgets-overlap
      tool: kubectl
      words: get pods
      out:
        apiVersion: v1
        items:
          - apiVersion: v1
            kind: Pod
            metadata: {name: web-a, namespace: db, labels: {app: web}, ownerReferences: [{kind: ReplicaSet, name: web-5d8f}]}
            spec: {nodeName: w1, containers: [{name: main, image: 'own:1'}], volumes: []}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: web-b, namespace: db, labels: {app: web}, ownerReferences: [{kind: ReplicaSet, name: web-5d8f}]}
            spec: {nodeName: w2, containers: [{name: main, image: 'own:1'}], volumes: []}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: proxy-1, namespace: kube-system, labels: {app: proxy},
                       ownerReferences: [{kind: DaemonSet, name: proxy}]}
            spec: {nodeName: w3, containers: [{name: main, image: 'own:1'}], volumes: []}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
        kind: List
        metadata: {resourceVersion: ''}
    - &get-pods-of-unknown-without-budget
      tool: kubectl
      words: get pods
      out:
        apiVersion: v1
        items:
          - apiVersion: v1
            kind: Pod
            metadata: {name: app-0, namespace: db, labels: {app: app}, ownerReferences: [{kind: StatefulSet, name: app}]}
            spec: {nodeName: w1, containers: [{name: main, image: 'own:1'}],
                   volumes: [{persistentVolumeClaim: {claimName: data-app-0}}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: app-1, namespace: db, labels: {app: app}, ownerReferences: [{kind: StatefulSet, name: app}]}
            spec: {nodeName: w2, containers: [{name: main, image: 'own:1'}],
                   volumes: [{persistentVolumeClaim: {claimName: data-app-1}}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: app-2, namespace: db, labels: {app: app}, ownerReferences: [{kind: StatefulSet, name: app}]}
            spec: {nodeName: w3, containers: [{name: main, image: 'own:1'}],
                   volumes: [{persistentVolumeClaim: {claimName: data-app-2}}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: proxy-1, namespace: kube-system, labels: {app: proxy},
                       ownerReferences: [{kind: DaemonSet, name: proxy}]}
            spec: {nodeName: w3, containers: [{name: main, image: 'own:1'}], volumes: []}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
        kind: List
        metadata: {resourceVersion: ''}
    - &get-poddisruptionbudgets
      tool: kubectl
      words: get poddisruptionbudgets
      out: {apiVersion: v1, items: [], kind: List, metadata: {resourceVersion: ''}}
    - &get-poddisruptionbudgets-of-unknown-with-budget
      tool: kubectl
      words: get poddisruptionbudgets
      out:
        apiVersion: v1
        items:
          - apiVersion: policy/v1
            kind: PodDisruptionBudget
            metadata: {name: limit, namespace: db, generation: 2}
            spec: {selector: {matchLabels: {app: app}}}
            status: {disruptionsAllowed: 1, currentHealthy: 3, desiredHealthy: 2, expectedPods: 3, observedGeneration: 2}
        kind: List
        metadata: {resourceVersion: ''}
    - &get-poddisruptionbudgets-of-unknown-with-large-budget
      tool: kubectl
      words: get poddisruptionbudgets
      out:
        apiVersion: v1
        items:
          - apiVersion: policy/v1
            kind: PodDisruptionBudget
            metadata: {name: limit, namespace: db, generation: 2}
            spec: {selector: {matchLabels: {app: app}}}
            status: {disruptionsAllowed: 2, currentHealthy: 3, desiredHealthy: 1, expectedPods: 3, observedGeneration: 2}
        kind: List
        metadata: {resourceVersion: ''}
    - &get-pods-of-unknown-with-shared-budget
      tool: kubectl
      words: get pods
      out:
        apiVersion: v1
        items:
          - apiVersion: v1
            kind: Pod
            metadata: {name: app-0, namespace: db, labels: {app: app}, ownerReferences: [{kind: StatefulSet, name: app}]}
            spec: {nodeName: w1, containers: [{name: main, image: 'own:1'}],
                   volumes: [{persistentVolumeClaim: {claimName: data-app-0}}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: app-1, namespace: db, labels: {app: app}, ownerReferences: [{kind: StatefulSet, name: app}]}
            spec: {nodeName: w2, containers: [{name: main, image: 'own:1'}],
                   volumes: [{persistentVolumeClaim: {claimName: data-app-1}}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: app-2, namespace: db, labels: {app: app}, ownerReferences: [{kind: StatefulSet, name: app}]}
            spec: {nodeName: w3, containers: [{name: main, image: 'own:1'}],
                   volumes: [{persistentVolumeClaim: {claimName: data-app-2}}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: web-a, namespace: db, labels: {app: web}, ownerReferences: [{kind: ReplicaSet, name: web-5d8f}]}
            spec: {nodeName: w1, containers: [{name: main, image: 'own:1'}], volumes: []}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: web-b, namespace: db, labels: {app: web}, ownerReferences: [{kind: ReplicaSet, name: web-5d8f}]}
            spec: {nodeName: w2, containers: [{name: main, image: 'own:1'}], volumes: []}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: proxy-1, namespace: kube-system, labels: {app: proxy},
                       ownerReferences: [{kind: DaemonSet, name: proxy}]}
            spec: {nodeName: w3, containers: [{name: main, image: 'own:1'}], volumes: []}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
        kind: List
        metadata: {resourceVersion: ''}
    - &get-pods-of-shards-with-budget
      tool: kubectl
      words: get pods
      out:
        apiVersion: v1
        items:
          - apiVersion: v1
            kind: Pod
            metadata: {name: app-0, namespace: db, labels: {app: app}, ownerReferences: [{kind: StatefulSet, name: app}]}
            spec: {nodeName: w1, containers: [{name: main, image: cockroachdb/cockroach}],
                   volumes: [{persistentVolumeClaim: {claimName: data-app-0}}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: app-1, namespace: db, labels: {app: app}, ownerReferences: [{kind: StatefulSet, name: app}]}
            spec: {nodeName: w2, containers: [{name: main, image: cockroachdb/cockroach}],
                   volumes: [{persistentVolumeClaim: {claimName: data-app-1}}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: app-2, namespace: db, labels: {app: app}, ownerReferences: [{kind: StatefulSet, name: app}]}
            spec: {nodeName: w3, containers: [{name: main, image: cockroachdb/cockroach}],
                   volumes: [{persistentVolumeClaim: {claimName: data-app-2}}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: proxy-1, namespace: kube-system, labels: {app: proxy},
                       ownerReferences: [{kind: DaemonSet, name: proxy}]}
            spec: {nodeName: w3, containers: [{name: main, image: 'own:1'}], volumes: []}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
        kind: List
        metadata: {resourceVersion: ''}
    - &get-pods-of-single-pod-without-budget
      tool: kubectl
      words: get pods
      out:
        apiVersion: v1
        items:
          - apiVersion: v1
            kind: Pod
            metadata: {name: app-0, namespace: db, labels: {app: app}, ownerReferences: [{kind: StatefulSet, name: app}]}
            spec: {nodeName: w1, containers: [{name: main, image: 'own:1'}],
                   volumes: [{persistentVolumeClaim: {claimName: data-app-0}}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: proxy-1, namespace: kube-system, labels: {app: proxy},
                       ownerReferences: [{kind: DaemonSet, name: proxy}]}
            spec: {nodeName: w3, containers: [{name: main, image: 'own:1'}], volumes: []}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
        kind: List
        metadata: {resourceVersion: ''}
    - &get-poddisruptionbudgets-of-single-pod-with-budget
      tool: kubectl
      words: get poddisruptionbudgets
      out:
        apiVersion: v1
        items:
          - apiVersion: policy/v1
            kind: PodDisruptionBudget
            metadata: {name: limit, namespace: db, generation: 2}
            spec: {selector: {matchLabels: {app: app}}}
            status: {disruptionsAllowed: 1, currentHealthy: 1, desiredHealthy: 0, expectedPods: 1, observedGeneration: 2}
        kind: List
        metadata: {resourceVersion: ''}
    - &get-pods-of-pods-kafka-controllers-vote
      tool: kubectl
      words: get pods
      out:
        apiVersion: v1
        items:
          - apiVersion: v1
            kind: Pod
            metadata: {name: app-0, namespace: db, labels: {app: app}, ownerReferences: [{kind: StatefulSet, name: app}]}
            spec:
              nodeName: w1
              containers: [{name: main, image: apache/kafka, env: [{name: KAFKA_PROCESS_ROLES, value: controller}]}]
              volumes: [{persistentVolumeClaim: {claimName: data-app-0}}]
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: app-1, namespace: db, labels: {app: app}, ownerReferences: [{kind: StatefulSet, name: app}]}
            spec:
              nodeName: w2
              containers: [{name: main, image: apache/kafka, env: [{name: KAFKA_PROCESS_ROLES, value: controller}]}]
              volumes: [{persistentVolumeClaim: {claimName: data-app-1}}]
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: app-2, namespace: db, labels: {app: app}, ownerReferences: [{kind: StatefulSet, name: app}]}
            spec:
              nodeName: w3
              containers: [{name: main, image: apache/kafka, env: [{name: KAFKA_PROCESS_ROLES, value: controller}]}]
              volumes: [{persistentVolumeClaim: {claimName: data-app-2}}]
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: proxy-1, namespace: kube-system, labels: {app: proxy},
                       ownerReferences: [{kind: DaemonSet, name: proxy}]}
            spec: {nodeName: w3, containers: [{name: main, image: 'own:1'}], volumes: []}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
        kind: List
        metadata: {resourceVersion: ''}
    - &get-pods-of-pods-kafka-combined-vote
      tool: kubectl
      words: get pods
      out:
        apiVersion: v1
        items:
          - apiVersion: v1
            kind: Pod
            metadata: {name: app-0, namespace: db, labels: {app: app}, ownerReferences: [{kind: StatefulSet, name: app}]}
            spec:
              nodeName: w1
              containers: [{name: main, image: apache/kafka, env: [{name: KAFKA_PROCESS_ROLES, value: 'broker,controller'}]}]
              volumes: [{persistentVolumeClaim: {claimName: data-app-0}}]
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: app-1, namespace: db, labels: {app: app}, ownerReferences: [{kind: StatefulSet, name: app}]}
            spec:
              nodeName: w2
              containers: [{name: main, image: apache/kafka, env: [{name: KAFKA_PROCESS_ROLES, value: 'broker,controller'}]}]
              volumes: [{persistentVolumeClaim: {claimName: data-app-1}}]
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: app-2, namespace: db, labels: {app: app}, ownerReferences: [{kind: StatefulSet, name: app}]}
            spec:
              nodeName: w3
              containers: [{name: main, image: apache/kafka, env: [{name: KAFKA_PROCESS_ROLES, value: 'broker,controller'}]}]
              volumes: [{persistentVolumeClaim: {claimName: data-app-2}}]
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: proxy-1, namespace: kube-system, labels: {app: proxy},
                       ownerReferences: [{kind: DaemonSet, name: proxy}]}
            spec: {nodeName: w3, containers: [{name: main, image: 'own:1'}], volumes: []}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
        kind: List
        metadata: {resourceVersion: ''}
    - &get-pods-of-pods-kafka-port-vote
      tool: kubectl
      words: get pods
      out:
        apiVersion: v1
        items:
          - apiVersion: v1
            kind: Pod
            metadata: {name: app-0, namespace: db, labels: {app: app}, ownerReferences: [{kind: StatefulSet, name: app}]}
            spec: {nodeName: w1, containers: [{name: main, image: bitnami/kafka, ports: [{name: controller}]}],
                   volumes: [{persistentVolumeClaim: {claimName: data-app-0}}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: app-1, namespace: db, labels: {app: app}, ownerReferences: [{kind: StatefulSet, name: app}]}
            spec: {nodeName: w2, containers: [{name: main, image: bitnami/kafka, ports: [{name: controller}]}],
                   volumes: [{persistentVolumeClaim: {claimName: data-app-1}}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: app-2, namespace: db, labels: {app: app}, ownerReferences: [{kind: StatefulSet, name: app}]}
            spec: {nodeName: w3, containers: [{name: main, image: bitnami/kafka, ports: [{name: controller}]}],
                   volumes: [{persistentVolumeClaim: {claimName: data-app-2}}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: proxy-1, namespace: kube-system, labels: {app: proxy},
                       ownerReferences: [{kind: DaemonSet, name: proxy}]}
            spec: {nodeName: w3, containers: [{name: main, image: 'own:1'}], volumes: []}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
        kind: List
        metadata: {resourceVersion: ''}
    - &get-pods-of-pods-elasticsearch-masters-vote
      tool: kubectl
      words: get pods
      out:
        apiVersion: v1
        items:
          - apiVersion: v1
            kind: Pod
            metadata: {name: app-0, namespace: db, labels: {app: app}, ownerReferences: [{kind: StatefulSet, name: app}]}
            spec: {nodeName: w1, containers: [{name: main, image: elasticsearch, env: [{name: node.roles, value: master}]}],
                   volumes: [{persistentVolumeClaim: {claimName: data-app-0}}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: app-1, namespace: db, labels: {app: app}, ownerReferences: [{kind: StatefulSet, name: app}]}
            spec: {nodeName: w2, containers: [{name: main, image: elasticsearch, env: [{name: node.roles, value: master}]}],
                   volumes: [{persistentVolumeClaim: {claimName: data-app-1}}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: app-2, namespace: db, labels: {app: app}, ownerReferences: [{kind: StatefulSet, name: app}]}
            spec: {nodeName: w3, containers: [{name: main, image: elasticsearch, env: [{name: node.roles, value: master}]}],
                   volumes: [{persistentVolumeClaim: {claimName: data-app-2}}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: proxy-1, namespace: kube-system, labels: {app: proxy},
                       ownerReferences: [{kind: DaemonSet, name: proxy}]}
            spec: {nodeName: w3, containers: [{name: main, image: 'own:1'}], volumes: []}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
        kind: List
        metadata: {resourceVersion: ''}
    - &get-pods-of-pods-jetstream-vote
      tool: kubectl
      words: get pods
      out:
        apiVersion: v1
        items:
          - apiVersion: v1
            kind: Pod
            metadata: {name: app-0, namespace: db, labels: {app: app}, ownerReferences: [{kind: StatefulSet, name: app}]}
            spec: {nodeName: w1, containers: [{name: main, image: nats}],
                   volumes: [{persistentVolumeClaim: {claimName: data-app-0}}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: app-1, namespace: db, labels: {app: app}, ownerReferences: [{kind: StatefulSet, name: app}]}
            spec: {nodeName: w2, containers: [{name: main, image: nats}],
                   volumes: [{persistentVolumeClaim: {claimName: data-app-1}}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: app-2, namespace: db, labels: {app: app}, ownerReferences: [{kind: StatefulSet, name: app}]}
            spec: {nodeName: w3, containers: [{name: main, image: nats}],
                   volumes: [{persistentVolumeClaim: {claimName: data-app-2}}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: proxy-1, namespace: kube-system, labels: {app: proxy},
                       ownerReferences: [{kind: DaemonSet, name: proxy}]}
            spec: {nodeName: w3, containers: [{name: main, image: 'own:1'}], volumes: []}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
        kind: List
        metadata: {resourceVersion: ''}
    - &get-pods-of-kubernetes-unknown-copies
      tool: kubectl
      words: get pods
      out:
        apiVersion: v1
        items:
          - apiVersion: v1
            kind: Pod
            metadata: {name: zk-0, namespace: db, ownerReferences: [{kind: StatefulSet, name: zk}]}
            spec: {nodeName: w1, containers: [{name: main, image: 'kafka:4.1'}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: zk-1, namespace: db, ownerReferences: [{kind: StatefulSet, name: zk}]}
            spec: {nodeName: w2, containers: [{name: main, image: 'kafka:4.1'}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: zk-2, namespace: db, ownerReferences: [{kind: StatefulSet, name: zk}]}
            spec: {nodeName: w3, containers: [{name: main, image: 'kafka:4.1'}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
        kind: List
        metadata: {resourceVersion: ''}
    - &get-pods-of-kubernetes-spilo-without-labels
      tool: kubectl
      words: get pods
      out:
        apiVersion: v1
        items:
          - apiVersion: v1
            kind: Pod
            metadata: {name: zk-0, namespace: db, ownerReferences: [{kind: StatefulSet, name: zk}], labels: {}}
            spec: {nodeName: w1, containers: [{name: main, image: 'ghcr.io/zalando/spilo-16:3.3'}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: zk-1, namespace: db, ownerReferences: [{kind: StatefulSet, name: zk}], labels: {}}
            spec: {nodeName: w2, containers: [{name: main, image: 'ghcr.io/zalando/spilo-16:3.3'}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
        kind: List
        metadata: {resourceVersion: ''}

- name: kubernetes-healthy
  why: three ready pods
  tools: [*get-nodes, *get-pods]
  run: can drain w1 --pause 1m --connect kubernetes
  exit: 0
  text: ['(?m)^yes:']

- name: kubernetes-whole
  why: one pod is not ready
  tools:
    - *get-nodes
    - tool: kubectl
      words: get pods
      out:
        apiVersion: v1
        items:
          - apiVersion: v1
            kind: Pod
            metadata: {name: zk-0, namespace: db, ownerReferences: [{kind: StatefulSet, name: zk}]}
            spec: {nodeName: w1, containers: [{name: main, image: 'zookeeper:3.9'}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: zk-1, namespace: db, ownerReferences: [{kind: StatefulSet, name: zk}]}
            spec: {nodeName: w2, containers: [{name: main, image: 'zookeeper:3.9'}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: zk-2, namespace: db, ownerReferences: [{kind: StatefulSet, name: zk}]}
            spec: {nodeName: w3, containers: [{name: main, image: 'zookeeper:3.9'}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'False'}]}
        kind: List
        metadata: {resourceVersion: ''}
  run: can drain w1 --pause 1m --connect kubernetes
  exit: [1, 3]
  text: ['(?m)^no:']

- name: kubernetes-pods-forbidden
  why: kubectl prints an empty list and fails
  tools: [*get-nodes, *get-pods-of-kubernetes-pods-forbidden]
  run: can drain w1 --pause 1m --connect kubernetes
  exit: [1, 3]
  text: ['(?m)^failed:']

- name: kubernetes-pods-forbidden-once
  why: the same for an alert
  tools: [*get-nodes, *get-pods-of-kubernetes-pods-forbidden]
  run: connect kubernetes --once
  exit: [1, 3]
  text: ['(?m)^failed:']

- name: kubernetes-pods-fail
  why: the second command prints nothing and fails
  tools: [*get-nodes, {tool: kubectl, words: get pods, err: "Unable to connect to the server: unexpected EOF\n", status: 1}]
  run: can drain w1 --pause 1m --connect kubernetes
  exit: [1, 3]
  text: ['(?m)^failed:']

- name: kubernetes-nodes-forbidden
  why: 'the first command prints an empty list and fails: no state of a node is known'
  tools:
    - tool: kubectl
      words: get nodes
      out: {apiVersion: v1, items: [], kind: List, metadata: {resourceVersion: ''}}
      err: |
        Error from server (Forbidden): nodes is forbidden: User "ana" cannot list resource "nodes" at the cluster scope
      status: 1
    - *get-pods
  run: can drain w1 --pause 1m --connect kubernetes
  exit: [1, 3]
  text: ['(?m)^no:']

- name: kubernetes-list-breaks-off
  why: kubectl prints the chunks that it got, and fails
  tools:
    - *get-nodes
    - tool: kubectl
      words: get pods
      out:
        apiVersion: v1
        items:
          - apiVersion: v1
            kind: Pod
            metadata: {name: zk-0, namespace: db, ownerReferences: [{kind: StatefulSet, name: zk}]}
            spec: {nodeName: w1, containers: [{name: main, image: 'zookeeper:3.9'}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: zk-1, namespace: db, ownerReferences: [{kind: StatefulSet, name: zk}]}
            spec: {nodeName: w2, containers: [{name: main, image: 'zookeeper:3.9'}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: zk-2, namespace: db, ownerReferences: [{kind: StatefulSet, name: zk}]}
            spec: {nodeName: w3, containers: [{name: main, image: 'zookeeper:3.9'}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
        kind: List
        metadata: {resourceVersion: ''}
      err: |
        Error from server (Expired): the continue token of this list is too old
      status: 1
  run: can drain w1 --pause 1m --connect kubernetes
  exit: [1, 3]
  text: ['(?m)^no:']

- name: kubernetes-pod-terminating
  why: zk-2 is being deleted, and is still Ready
  tools:
    - *get-nodes
    - tool: kubectl
      words: get pods
      out:
        apiVersion: v1
        items:
          - apiVersion: v1
            kind: Pod
            metadata: {name: zk-0, namespace: db, ownerReferences: [{kind: StatefulSet, name: zk}]}
            spec: {nodeName: w1, containers: [{name: main, image: 'zookeeper:3.9'}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: zk-1, namespace: db, ownerReferences: [{kind: StatefulSet, name: zk}]}
            spec: {nodeName: w2, containers: [{name: main, image: 'zookeeper:3.9'}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: zk-2, namespace: db, ownerReferences: [{kind: StatefulSet, name: zk}],
                       deletionTimestamp: '2026-03-01T10:05:00Z', deletionGracePeriodSeconds: 300}
            spec: {nodeName: w3, containers: [{name: main, image: 'zookeeper:3.9'}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
        kind: List
        metadata: {resourceVersion: ''}
  run: can drain w1 --pause 1m --connect kubernetes
  exit: [1, 3]
  text: ['(?m)^no:']

- name: budgets-overlap
  why: the eviction API answers 500
  tools:
    - *get-nodes
    - *get-pods-of-budgets-overlap
    - tool: kubectl
      words: get poddisruptionbudgets
      out:
        apiVersion: v1
        items:
          - apiVersion: policy/v1
            kind: PodDisruptionBudget
            metadata: {name: limit, namespace: db, generation: 2}
            spec: {selector: {matchLabels: {app: web}}}
            status: {disruptionsAllowed: 1, currentHealthy: 2, desiredHealthy: 1, expectedPods: 2, observedGeneration: 2}
          - apiVersion: policy/v1
            kind: PodDisruptionBudget
            metadata: {name: second, namespace: db, generation: 2}
            spec: {selector: {matchLabels: {app: web}}}
            status: {disruptionsAllowed: 1, currentHealthy: 2, desiredHealthy: 1, expectedPods: 2, observedGeneration: 2}
        kind: List
        metadata: {resourceVersion: ''}
  run: can drain w1 --pause 1m --connect kubernetes
  exit: [1, 3]
  text: [db/limit and second select the same pods]
  not_text: [can't tell, 'yes:']

- name: budgets-forbidden
  why: the answer says what it lacks
  tools:
    - *get-nodes
    - *get-pods-of-budgets-overlap
    - tool: kubectl
      words: get poddisruptionbudgets
      out: {apiVersion: v1, items: [], kind: List, metadata: {resourceVersion: ''}}
      err: |
        Error from server (Forbidden): poddisruptionbudgets.policy is forbidden
      status: 1
  run: can drain w1 --pause 1m --connect kubernetes
  exit: 0
  text: ['(?s)not checked: .*no disruption budgets']

- name: unknown-without-budget
  why: nothing says what is safe
  tools: [*get-nodes, *get-pods-of-unknown-without-budget, *get-poddisruptionbudgets]
  run: can drain w1 --pause 1m --connect kubernetes
  exit: [1, 3]
  text: [can't tell, add its disruption budget]

- name: unknown-without-budget-or-disks
  why: it can have a quorum in memory
  tools:
    - *get-nodes
    - tool: kubectl
      words: get pods
      out:
        apiVersion: v1
        items:
          - apiVersion: v1
            kind: Pod
            metadata: {name: app-0, namespace: db, labels: {app: app}, ownerReferences: [{kind: StatefulSet, name: app}]}
            spec: {nodeName: w1, containers: [{name: main, image: 'own:1'}], volumes: []}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: app-1, namespace: db, labels: {app: app}, ownerReferences: [{kind: StatefulSet, name: app}]}
            spec: {nodeName: w2, containers: [{name: main, image: 'own:1'}], volumes: []}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: app-2, namespace: db, labels: {app: app}, ownerReferences: [{kind: StatefulSet, name: app}]}
            spec: {nodeName: w3, containers: [{name: main, image: 'own:1'}], volumes: []}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: proxy-1, namespace: kube-system, labels: {app: proxy},
                       ownerReferences: [{kind: DaemonSet, name: proxy}]}
            spec: {nodeName: w3, containers: [{name: main, image: 'own:1'}], volumes: []}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
        kind: List
        metadata: {resourceVersion: ''}
    - *get-poddisruptionbudgets
  run: can drain w1 --pause 1m --connect kubernetes
  exit: [1, 3]
  text: [can't tell]

- name: unknown-with-budget
  why: its owner says so
  tools: [*get-nodes, *get-pods-of-unknown-without-budget, *get-poddisruptionbudgets-of-unknown-with-budget]
  run: can drain w1 --pause 1m --connect kubernetes
  exit: 0
  text: ['budgets: .*app.db.*can spare 1 pod']

- name: unknown-beyond-budget
  why: a failure doesn't wait
  tools: [*get-nodes, *get-pods-of-unknown-without-budget, *get-poddisruptionbudgets-of-unknown-with-budget]
  run: can kill w1 w2 --pause 1m --connect kubernetes
  exit: [1, 3]
  text: [can't tell]

- name: unknown-two-pods-on-a-node
  why: each pod counts
  tools:
    - *get-nodes
    - tool: kubectl
      words: get pods
      out:
        apiVersion: v1
        items:
          - apiVersion: v1
            kind: Pod
            metadata: {name: app-0, namespace: db, labels: {app: app}, ownerReferences: [{kind: StatefulSet, name: app}]}
            spec: {nodeName: w1, containers: [{name: main, image: 'own:1'}],
                   volumes: [{persistentVolumeClaim: {claimName: data-app-0}}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: app-1, namespace: db, labels: {app: app}, ownerReferences: [{kind: StatefulSet, name: app}]}
            spec: {nodeName: w2, containers: [{name: main, image: 'own:1'}],
                   volumes: [{persistentVolumeClaim: {claimName: data-app-1}}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: app-2, namespace: db, labels: {app: app}, ownerReferences: [{kind: StatefulSet, name: app}]}
            spec: {nodeName: w3, containers: [{name: main, image: 'own:1'}],
                   volumes: [{persistentVolumeClaim: {claimName: data-app-2}}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: app-3, namespace: db, labels: {app: app}, ownerReferences: [{kind: StatefulSet, name: app}]}
            spec: {nodeName: w1, containers: [{name: main, image: 'own:1'}],
                   volumes: [{persistentVolumeClaim: {claimName: data-app-3}}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: proxy-1, namespace: kube-system, labels: {app: proxy},
                       ownerReferences: [{kind: DaemonSet, name: proxy}]}
            spec: {nodeName: w3, containers: [{name: main, image: 'own:1'}], volumes: []}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
        kind: List
        metadata: {resourceVersion: ''}
    - tool: kubectl
      words: get poddisruptionbudgets
      out:
        apiVersion: v1
        items:
          - apiVersion: policy/v1
            kind: PodDisruptionBudget
            metadata: {name: limit, namespace: db, generation: 2}
            spec: {selector: {matchLabels: {app: app}}}
            status: {disruptionsAllowed: 1, currentHealthy: 4, desiredHealthy: 3, expectedPods: 4, observedGeneration: 2}
        kind: List
        metadata: {resourceVersion: ''}
  run: can kill w1 --pause 1m --connect kubernetes
  exit: [1, 3]
  text: [can't tell]

- name: unknown-with-large-budget
  why: its owner says so
  tools: [*get-nodes, *get-pods-of-unknown-without-budget, *get-poddisruptionbudgets-of-unknown-with-large-budget]
  run: can drain w1 w2 --pause 1m --connect kubernetes
  exit: 0
  text: ['(?m)^yes:']

- name: unknown-with-shared-budget
  why: other pods fill the budget
  tools:
    - *get-nodes
    - *get-pods-of-unknown-with-shared-budget
    - tool: kubectl
      words: get poddisruptionbudgets
      out:
        apiVersion: v1
        items:
          - apiVersion: policy/v1
            kind: PodDisruptionBudget
            metadata: {name: limit, namespace: db, generation: 2}
            spec: {selector: {}}
            status: {disruptionsAllowed: 4, currentHealthy: 5, desiredHealthy: 1, expectedPods: 5, observedGeneration: 2}
        kind: List
        metadata: {resourceVersion: ''}
  run: can drain w1 w2 --pause 1m --connect kubernetes --assume kubernetes-web.db
  exit: [1, 3]
  text: [can't tell]

- name: shards-with-budget
  why: a budget counts pods, and can't see a range whose other copies are missing
  tools: [*get-nodes, *get-pods-of-shards-with-budget, *get-poddisruptionbudgets-of-unknown-with-large-budget]
  run: can drain w1 --pause 1m --connect kubernetes
  exit: [1, 3]
  text: ["(?m)^no: can't tell", "budget can't see shards", import --how cockroachdb]

- name: shards-with-large-budget
  why: two pods can have most copies of a range
  tools: [*get-nodes, *get-pods-of-shards-with-budget, *get-poddisruptionbudgets-of-unknown-with-large-budget]
  run: can drain w1 w2 --pause 1m --connect kubernetes
  exit: [1, 3]
  text: [' +1\b.*\b2\b +DOWN']

- name: unknown-may-stop
  why: it doesn't matter how many pods it needs
  tools: [*get-nodes, *get-pods-of-unknown-without-budget, *get-poddisruptionbudgets]
  run: can drain w1 --pause 1m --connect kubernetes --may-stop app.db
  exit: 0
  text: [app.db]

- name: other-may-stop
  why: the option is about one workload
  tools: [*get-nodes, *get-pods-of-unknown-with-shared-budget, *get-poddisruptionbudgets]
  run: can drain w1 --pause 1m --connect kubernetes --may-stop web.db
  exit: [1, 3]
  text: [can't tell]

- name: last-pods
  why: the no names the option
  tools: [*get-nodes, *get-pods-of-budgets-overlap, *get-poddisruptionbudgets]
  run: can drain w1 w2 --pause 1m --connect kubernetes
  exit: [1, 3]
  text: [--may-stop web.db]

- name: last-pods-may-stop
  why: the yes names the workload
  tools: [*get-nodes, *get-pods-of-budgets-overlap, *get-poddisruptionbudgets]
  run: can drain w1 w2 --pause 1m --connect kubernetes --may-stop web.db
  exit: 0
  text: ['web.db stops, as allowed']

- name: may-stop-and-budget
  why: Kubernetes still refuses the eviction
  tools:
    - *get-nodes
    - *get-pods-of-budgets-overlap
    - tool: kubectl
      words: get poddisruptionbudgets
      out:
        apiVersion: v1
        items:
          - apiVersion: policy/v1
            kind: PodDisruptionBudget
            metadata: {name: limit, namespace: db, generation: 2}
            spec: {selector: {matchLabels: {app: web}}}
            status: {disruptionsAllowed: 0, currentHealthy: 2, desiredHealthy: 2, expectedPods: 2, observedGeneration: 2}
        kind: List
        metadata: {resourceVersion: ''}
  run: can drain w1 --pause 1m --connect kubernetes --may-stop web.db
  exit: [1, 3]
  text: ["(?m)^no: w1 can't be drained", 'why: +the disruption budget db/limit permits no eviction']

- name: single-pod-without-budget
  why: it only restarts
  tools: [*get-nodes, *get-pods-of-single-pod-without-budget, *get-poddisruptionbudgets]
  run: can drain w1 --pause 1m --connect kubernetes
  exit: [1, 3]
  text: [can't tell, has a single pod]

- name: single-pod-with-budget
  why: its owner accepts the restart
  tools: [*get-nodes, *get-pods-of-single-pod-without-budget, *get-poddisruptionbudgets-of-single-pod-with-budget]
  run: can drain w1 --pause 1m --connect kubernetes
  exit: 0
  text: [app.db is down while]

- name: single-pod-fails
  why: a failure is no restart
  tools: [*get-nodes, *get-pods-of-single-pod-without-budget, *get-poddisruptionbudgets-of-single-pod-with-budget]
  run: can kill w1 --pause 1m --connect kubernetes
  exit: [1, 3]
  text: ['(?m)^no:']
  not_text: [can't tell, 'yes:']

- name: single-member
  why: the system is known to stop
  tools:
    - *get-nodes
    - tool: kubectl
      words: get pods
      out:
        apiVersion: v1
        items:
          - apiVersion: v1
            kind: Pod
            metadata: {name: app-0, namespace: db, labels: {app: app}, ownerReferences: [{kind: StatefulSet, name: app}]}
            spec: {nodeName: w1, containers: [{name: main, image: etcd}],
                   volumes: [{persistentVolumeClaim: {claimName: data-app-0}}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: proxy-1, namespace: kube-system, labels: {app: proxy},
                       ownerReferences: [{kind: DaemonSet, name: proxy}]}
            spec: {nodeName: w3, containers: [{name: main, image: 'own:1'}], volumes: []}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
        kind: List
        metadata: {resourceVersion: ''}
    - *get-poddisruptionbudgets-of-single-pod-with-budget
  run: can drain w1 --pause 1m --connect kubernetes
  exit: [1, 3]
  text: ['(?m)^no:']
  not_text: [can't tell, 'yes:']

- name: pods-kafka-controllers-vote
  why: two of three are down
  tools: [*get-nodes, *get-pods-of-pods-kafka-controllers-vote, *get-poddisruptionbudgets-of-unknown-with-large-budget]
  run: can drain w1 w2 --pause 1m --connect kubernetes
  exit: [1, 3]
  text: [' +1\b.*\b2\b +DOWN']
  not_text: [can't tell, 'yes:']

- name: pods-kafka-controllers-only-vote
  why: they have no other data
  tools: [*get-nodes, *get-pods-of-pods-kafka-controllers-vote, *get-poddisruptionbudgets]
  run: can drain w1 --pause 1m --connect kubernetes
  exit: 0
  text: ['(?m)^yes:']

- name: pods-kafka-combined-vote
  why: two of three are down
  tools: [*get-nodes, *get-pods-of-pods-kafka-combined-vote, *get-poddisruptionbudgets-of-unknown-with-large-budget]
  run: can drain w1 w2 --pause 1m --connect kubernetes
  exit: [1, 3]
  text: [' +1\b.*\b2\b +DOWN']
  not_text: [can't tell, 'yes:']

- name: pods-kafka-combined-have-data
  why: a shard can have a single copy
  tools: [*get-nodes, *get-pods-of-pods-kafka-combined-vote, *get-poddisruptionbudgets]
  run: can drain w1 --pause 1m --connect kubernetes
  exit: [1, 3]
  text: [can't tell]

- name: pods-kafka-port-vote
  why: two of three are down
  tools: [*get-nodes, *get-pods-of-pods-kafka-port-vote, *get-poddisruptionbudgets-of-unknown-with-large-budget]
  run: can drain w1 w2 --pause 1m --connect kubernetes
  exit: [1, 3]
  text: [' +1\b.*\b2\b +DOWN']
  not_text: [can't tell, 'yes:']

- name: pods-kafka-port-have-data
  why: a shard can have a single copy
  tools: [*get-nodes, *get-pods-of-pods-kafka-port-vote, *get-poddisruptionbudgets]
  run: can drain w1 --pause 1m --connect kubernetes
  exit: [1, 3]
  text: [can't tell]

- name: pods-elasticsearch-masters-vote
  why: two of three are down
  tools: [*get-nodes, *get-pods-of-pods-elasticsearch-masters-vote, *get-poddisruptionbudgets-of-unknown-with-large-budget]
  run: can drain w1 w2 --pause 1m --connect kubernetes
  exit: [1, 3]
  text: [' +1\b.*\b2\b +DOWN']
  not_text: [can't tell, 'yes:']

- name: pods-elasticsearch-masters-only-vote
  why: they have no other data
  tools: [*get-nodes, *get-pods-of-pods-elasticsearch-masters-vote, *get-poddisruptionbudgets]
  run: can drain w1 --pause 1m --connect kubernetes
  exit: 0
  text: ['(?m)^yes:']

- name: pods-jetstream-vote
  why: two of three are down
  tools: [*get-nodes, *get-pods-of-pods-jetstream-vote, *get-poddisruptionbudgets-of-unknown-with-large-budget]
  run: can drain w1 w2 --pause 1m --connect kubernetes
  exit: [1, 3]
  text: [' +1\b.*\b2\b +DOWN']
  not_text: [can't tell, 'yes:']

- name: pods-jetstream-have-data
  why: a shard can have a single copy
  tools: [*get-nodes, *get-pods-of-pods-jetstream-vote, *get-poddisruptionbudgets]
  run: can drain w1 --pause 1m --connect kubernetes
  exit: [1, 3]
  text: [can't tell]

- name: pods-without-data
  why: they only answer requests
  tools:
    - *get-nodes
    - tool: kubectl
      words: get pods
      out:
        apiVersion: v1
        items:
          - apiVersion: v1
            kind: Pod
            metadata: {name: app-0, namespace: db, labels: {app: app}, ownerReferences: [{kind: StatefulSet, name: app}]}
            spec:
              nodeName: w1
              containers: [{name: main, image: elasticsearch, env: [{name: ELASTICSEARCH_NODE_ROLES, value: ingest}]}]
              volumes: []
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: app-1, namespace: db, labels: {app: app}, ownerReferences: [{kind: StatefulSet, name: app}]}
            spec:
              nodeName: w2
              containers: [{name: main, image: elasticsearch, env: [{name: ELASTICSEARCH_NODE_ROLES, value: ingest}]}]
              volumes: []
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: app-2, namespace: db, labels: {app: app}, ownerReferences: [{kind: StatefulSet, name: app}]}
            spec:
              nodeName: w3
              containers: [{name: main, image: elasticsearch, env: [{name: ELASTICSEARCH_NODE_ROLES, value: ingest}]}]
              volumes: []
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: proxy-1, namespace: kube-system, labels: {app: proxy},
                       ownerReferences: [{kind: DaemonSet, name: proxy}]}
            spec: {nodeName: w3, containers: [{name: main, image: 'own:1'}], volumes: []}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
        kind: List
        metadata: {resourceVersion: ''}
    - *get-poddisruptionbudgets
  run: can drain w1 --pause 1m --connect kubernetes
  exit: 0
  text: ['(?m)^yes:']

- name: pods-with-arbiter
  why: it is the third vote
  tools:
    - *get-nodes
    - tool: kubectl
      words: get pods
      out:
        apiVersion: v1
        items:
          - apiVersion: v1
            kind: Pod
            metadata: {name: app-0, namespace: db, labels: {app: app}, ownerReferences: [{kind: StatefulSet, name: app}]}
            spec: {nodeName: w1, containers: [{name: main, image: mongodb}],
                   volumes: [{persistentVolumeClaim: {claimName: data-app-0}}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: app-1, namespace: db, labels: {app: app}, ownerReferences: [{kind: StatefulSet, name: app}]}
            spec: {nodeName: w2, containers: [{name: main, image: mongodb}],
                   volumes: [{persistentVolumeClaim: {claimName: data-app-1}}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: app-arbiter-0, namespace: db, labels: {app: app-arbiter},
                       ownerReferences: [{kind: StatefulSet, name: app-arbiter}]}
            spec: {nodeName: w3,
                   containers: [{name: main, image: mongodb, env: [{name: MONGODB_REPLICA_SET_MODE, value: arbiter}]}],
                   volumes: []}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: proxy-1, namespace: kube-system, labels: {app: proxy},
                       ownerReferences: [{kind: DaemonSet, name: proxy}]}
            spec: {nodeName: w3, containers: [{name: main, image: 'own:1'}], volumes: []}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
        kind: List
        metadata: {resourceVersion: ''}
    - *get-poddisruptionbudgets
  run: can drain w1 --pause 1m --connect kubernetes
  exit: 0
  text: ['(?m)^yes:']

- name: pods-with-unready-arbiter
  why: one of three votes is left
  tools:
    - *get-nodes
    - tool: kubectl
      words: get pods
      out:
        apiVersion: v1
        items:
          - apiVersion: v1
            kind: Pod
            metadata: {name: app-0, namespace: db, labels: {app: app}, ownerReferences: [{kind: StatefulSet, name: app}]}
            spec: {nodeName: w1, containers: [{name: main, image: mongodb}],
                   volumes: [{persistentVolumeClaim: {claimName: data-app-0}}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: app-1, namespace: db, labels: {app: app}, ownerReferences: [{kind: StatefulSet, name: app}]}
            spec: {nodeName: w2, containers: [{name: main, image: mongodb}],
                   volumes: [{persistentVolumeClaim: {claimName: data-app-1}}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: app-arbiter-0, namespace: db, labels: {app: app-arbiter},
                       ownerReferences: [{kind: StatefulSet, name: app-arbiter}]}
            spec: {nodeName: w3,
                   containers: [{name: main, image: mongodb, env: [{name: MONGODB_REPLICA_SET_MODE, value: arbiter}]}],
                   volumes: []}
            status: {phase: Running, conditions: [{type: Ready, status: 'False'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: proxy-1, namespace: kube-system, labels: {app: proxy},
                       ownerReferences: [{kind: DaemonSet, name: proxy}]}
            spec: {nodeName: w3, containers: [{name: main, image: 'own:1'}], volumes: []}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
        kind: List
        metadata: {resourceVersion: ''}
    - *get-poddisruptionbudgets
  run: can drain w1 --pause 1m --connect kubernetes
  exit: [1, 3]
  text: ['(?m)^no:']
  not_text: [can't tell, 'yes:']

- name: pods-are-not-asked-for-needs
  why: a cluster has unrelated workloads
  tools:
    - *get-nodes
    - tool: kubectl
      words: get pods
      out:
        apiVersion: v1
        items:
          - apiVersion: v1
            kind: Pod
            metadata: {name: argocd-0, namespace: db, labels: {app: argocd}, ownerReferences: [{kind: StatefulSet, name: argocd}]}
            spec: {nodeName: w1, containers: [{name: main, image: 'own:1'}], volumes: []}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: argocd-1, namespace: db, labels: {app: argocd}, ownerReferences: [{kind: StatefulSet, name: argocd}]}
            spec: {nodeName: w2, containers: [{name: main, image: 'own:1'}], volumes: []}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: argocd-2, namespace: db, labels: {app: argocd}, ownerReferences: [{kind: StatefulSet, name: argocd}]}
            spec: {nodeName: w3, containers: [{name: main, image: 'own:1'}], volumes: []}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: app-0, namespace: db, labels: {app: app}, ownerReferences: [{kind: StatefulSet, name: app}]}
            spec: {nodeName: w1, containers: [{name: main, image: etcd}],
                   volumes: [{persistentVolumeClaim: {claimName: data-app-0}}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: app-1, namespace: db, labels: {app: app}, ownerReferences: [{kind: StatefulSet, name: app}]}
            spec: {nodeName: w2, containers: [{name: main, image: etcd}],
                   volumes: [{persistentVolumeClaim: {claimName: data-app-1}}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: app-2, namespace: db, labels: {app: app}, ownerReferences: [{kind: StatefulSet, name: app}]}
            spec: {nodeName: w3, containers: [{name: main, image: etcd}],
                   volumes: [{persistentVolumeClaim: {claimName: data-app-2}}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: proxy-1, namespace: kube-system, labels: {app: proxy},
                       ownerReferences: [{kind: DaemonSet, name: proxy}]}
            spec: {nodeName: w3, containers: [{name: main, image: 'own:1'}], volumes: []}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
        kind: List
        metadata: {resourceVersion: ''}
    - *get-poddisruptionbudgets
  run: connect kubernetes --once
  exit: 1
  text: ['(?m)^failed:']

- name: kubernetes-set-is-complete
  why: three of three
  tools:
    - *get-nodes
    - *get-pods
    - tool: kubectl
      words: get statefulsets
      out:
        apiVersion: v1
        items:
          - apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: zk, namespace: db}
            spec: {replicas: 3}
            status: {readyReplicas: 3}
        kind: List
        metadata: {resourceVersion: ''}
  run: can drain w1 --pause 1m --connect kubernetes
  exit: 0
  text: ['(?m)^yes:']

- name: kubernetes-sets-in-an-alert
  why: the same list decides for an alert
  tools:
    - *get-nodes
    - *get-pods
    - tool: kubectl
      words: get statefulsets
      out:
        apiVersion: v1
        items:
          - apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: zk, namespace: db}
            spec: {replicas: 7}
            status: {readyReplicas: 3}
        kind: List
        metadata: {resourceVersion: ''}
  run: connect kubernetes --once
  exit: 1
  text: [zk-3]
  not_text: [FL601]

- name: kubernetes-no-sets
  why: an empty list is an answer
  tools:
    - *get-nodes
    - *get-pods
    - {tool: kubectl, words: get statefulsets, out: {apiVersion: v1, items: [], kind: List, metadata: {resourceVersion: ''}}}
  run: can drain w1 --pause 1m --connect kubernetes
  exit: 0
  text: ['(?m)^yes:']

- name: kubernetes-sets-forbidden
  why: the pods alone are enough
  tools:
    - *get-nodes
    - *get-pods
    - tool: kubectl
      words: get statefulsets
      out: {apiVersion: v1, items: [], kind: List, metadata: {resourceVersion: ''}}
      err: |
        Error from server (Forbidden): statefulsets.apps is forbidden
      status: 1
  run: can drain w1 --pause 1m --connect kubernetes
  exit: 0
  text: ['(?m)^yes:']

- name: kubernetes-last-pods-missing
  why: three of five exist
  tools:
    - *get-nodes
    - *get-pods
    - tool: kubectl
      words: get statefulsets
      out:
        apiVersion: v1
        items:
          - apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: zk, namespace: db}
            spec: {replicas: 5}
            status: {readyReplicas: 3}
        kind: List
        metadata: {resourceVersion: ''}
  run: can drain w1 --pause 1m --connect kubernetes
  exit: [1, 3]
  text: [zk-3]

- name: kubernetes-ordinals-start-later
  why: the numbers of this set begin with 5
  tools:
    - *get-nodes
    - tool: kubectl
      words: get pods
      out:
        apiVersion: v1
        items:
          - apiVersion: v1
            kind: Pod
            metadata: {name: zk-5, namespace: db, ownerReferences: [{kind: StatefulSet, name: zk}]}
            spec: {nodeName: w1, containers: [{name: main, image: 'zookeeper:3.9'}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: zk-6, namespace: db, ownerReferences: [{kind: StatefulSet, name: zk}]}
            spec: {nodeName: w2, containers: [{name: main, image: 'zookeeper:3.9'}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: zk-7, namespace: db, ownerReferences: [{kind: StatefulSet, name: zk}]}
            spec: {nodeName: w3, containers: [{name: main, image: 'zookeeper:3.9'}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
        kind: List
        metadata: {resourceVersion: ''}
    - tool: kubectl
      words: get statefulsets
      out:
        apiVersion: v1
        items:
          - apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: zk, namespace: db}
            spec: {replicas: 3, ordinals: {start: 5}}
            status: {readyReplicas: 3}
        kind: List
        metadata: {resourceVersion: ''}
  run: can drain w1 --pause 1m --connect kubernetes
  exit: 0
  text: ['(?m)^yes:']

- name: kubernetes-set-without-pods
  why: a set has ready pods that the list lacks
  tools:
    - *get-nodes
    - *get-pods
    - tool: kubectl
      words: get statefulsets
      out:
        apiVersion: v1
        items:
          - apiVersion: apps/v1
            kind: StatefulSet
            metadata: {name: etcd, namespace: db}
            spec: {replicas: 3}
            status: {readyReplicas: 3}
        kind: List
        metadata: {resourceVersion: ''}
  run: can drain w1 --pause 1m --connect kubernetes
  exit: [1, 3]
  text: [can't tell]

- name: kubernetes-pod-is-evicted
  why: zk-2 is about to be deleted
  tools:
    - *get-nodes
    - tool: kubectl
      words: get pods
      out:
        apiVersion: v1
        items:
          - apiVersion: v1
            kind: Pod
            metadata: {name: zk-0, namespace: db, ownerReferences: [{kind: StatefulSet, name: zk}]}
            spec: {nodeName: w1, containers: [{name: main, image: 'zookeeper:3.9'}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: zk-1, namespace: db, ownerReferences: [{kind: StatefulSet, name: zk}]}
            spec: {nodeName: w2, containers: [{name: main, image: 'zookeeper:3.9'}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: zk-2, namespace: db, ownerReferences: [{kind: StatefulSet, name: zk}]}
            spec: {nodeName: w3, containers: [{name: main, image: 'zookeeper:3.9'}]}
            status: {phase: Running, conditions: [{type: DisruptionTarget, status: 'True'}, {type: Ready, status: 'True'}]}
        kind: List
        metadata: {resourceVersion: ''}
  run: can drain w1 --pause 1m --connect kubernetes
  exit: [1, 3]
  text: ['(?m)^no:']

- name: kubernetes-pod-without-conditions
  why: nothing says that zk-2 is ready
  tools:
    - *get-nodes
    - tool: kubectl
      words: get pods
      out:
        apiVersion: v1
        items:
          - apiVersion: v1
            kind: Pod
            metadata: {name: zk-0, namespace: db, ownerReferences: [{kind: StatefulSet, name: zk}]}
            spec: {nodeName: w1, containers: [{name: main, image: 'zookeeper:3.9'}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: zk-1, namespace: db, ownerReferences: [{kind: StatefulSet, name: zk}]}
            spec: {nodeName: w2, containers: [{name: main, image: 'zookeeper:3.9'}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: zk-2, namespace: db, ownerReferences: [{kind: StatefulSet, name: zk}]}
            spec: {nodeName: w3, containers: [{name: main, image: 'zookeeper:3.9'}]}
            status: {phase: Running, conditions: []}
        kind: List
        metadata: {resourceVersion: ''}
  run: can drain w1 --pause 1m --connect kubernetes
  exit: [1, 3]
  text: [can't tell]

- name: kubernetes-unknown-copies
  why: pods don't show partitions
  tools: [*get-nodes, *get-pods-of-kubernetes-unknown-copies]
  run: can drain w1 --pause 1m --connect kubernetes
  exit: [1, 3]
  text: [can't tell, --how kafka]
  not_text: [zk.db would stop]

- name: kubernetes-unknown-copies-assumed
  why: the user knows them
  tools: [*get-nodes, *get-pods-of-kubernetes-unknown-copies]
  run: can drain w1 --pause 1m --connect kubernetes --assume kubernetes-zk.db
  exit: 0
  text: ['(?m)^yes:']

- name: kubernetes-spilo-leader-fails
  why: Patroni is asynchronous by default
  tools:
    - *get-nodes
    - tool: kubectl
      words: get pods
      out:
        apiVersion: v1
        items:
          - apiVersion: v1
            kind: Pod
            metadata: {name: zk-0, namespace: db, ownerReferences: [{kind: StatefulSet, name: zk}], labels: {spilo-role: replica}}
            spec: {nodeName: w1, containers: [{name: main, image: 'ghcr.io/zalando/spilo-16:3.3'}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: zk-1, namespace: db, ownerReferences: [{kind: StatefulSet, name: zk}], labels: {spilo-role: master}}
            spec: {nodeName: w2, containers: [{name: main, image: 'ghcr.io/zalando/spilo-16:3.3'}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
        kind: List
        metadata: {resourceVersion: ''}
  run: can kill w2 --pause 60s --connect kubernetes
  exit: [1, 3]
  text: [LOST up to 30 s]

- name: kubernetes-spilo-replica-fails
  why: the label shows that the other pod leads
  tools:
    - *get-nodes
    - tool: kubectl
      words: get pods
      out:
        apiVersion: v1
        items:
          - apiVersion: v1
            kind: Pod
            metadata: {name: zk-0, namespace: db, ownerReferences: [{kind: StatefulSet, name: zk}], labels: {spilo-role: master}}
            spec: {nodeName: w1, containers: [{name: main, image: 'ghcr.io/zalando/spilo-16:3.3'}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
          - apiVersion: v1
            kind: Pod
            metadata: {name: zk-1, namespace: db, ownerReferences: [{kind: StatefulSet, name: zk}], labels: {spilo-role: replica}}
            spec: {nodeName: w2, containers: [{name: main, image: 'ghcr.io/zalando/spilo-16:3.3'}]}
            status: {phase: Running, conditions: [{type: Ready, status: 'True'}]}
        kind: List
        metadata: {resourceVersion: ''}
  run: can kill w2 --pause 60s --connect kubernetes
  exit: 0
  text: ['(?m)^yes:']

- name: kubernetes-spilo-without-labels
  why: either pod can lead
  tools: [*get-nodes, *get-pods-of-kubernetes-spilo-without-labels]
  run: can kill w2 --pause 60s --connect kubernetes
  exit: [1, 3]
  text: [can't tell]

- name: kubernetes-spilo-drain
  why: whichever leads hands over
  tools: [*get-nodes, *get-pods-of-kubernetes-spilo-without-labels]
  run: can drain w2 --pause 60s --connect kubernetes
  exit: 0
  text: ['(?m)^yes:']

- name: own-context
  why: the node's name repeats in other clusters
  tools: [*get-nodes, *get-pods]
  run: can drain w1 --pause 1m --connect 'kubernetes api' -- --context prod --token sesame
  exit: 0
  text: ['kubectl --context prod --token PASSWORD --server=https://api:6443 drain w1', 'assumes: +pods that are Ready']
  not_text: [sesame]

- name: own-context-json
  why: scripts run this one
  tools:
    - tool: ssh
      words: get nodes
      out: |
        {
            "apiVersion": "v1",
            "items": [
                {
                    "apiVersion": "v1",
                    "kind": "Node",
                    "metadata": {
                        "name": "w1",
                        "labels": {
                            "topology.kubernetes.io/zone": "z1"
                        }
                    },
                    "status": {
                        "conditions": [
                            {
                                "type": "Ready",
                                "status": "True"
                            }
                        ]
                    }
                },
                {
                    "apiVersion": "v1",
                    "kind": "Node",
                    "metadata": {
                        "name": "w2",
                        "labels": {
                            "topology.kubernetes.io/zone": "z2"
                        }
                    },
                    "status": {
                        "conditions": [
                            {
                                "type": "Ready",
                                "status": "True"
                            }
                        ]
                    }
                },
                {
                    "apiVersion": "v1",
                    "kind": "Node",
                    "metadata": {
                        "name": "w3",
                        "labels": {
                            "topology.kubernetes.io/zone": "z3"
                        }
                    },
                    "status": {
                        "conditions": [
                            {
                                "type": "Ready",
                                "status": "True"
                            }
                        ]
                    }
                }
            ],
            "kind": "List",
            "metadata": {
                "resourceVersion": ""
            }
        }
    - tool: ssh
      words: get pods
      out: |
        {
            "apiVersion": "v1",
            "items": [
                {
                    "apiVersion": "v1",
                    "kind": "Pod",
                    "metadata": {
                        "name": "zk-0",
                        "namespace": "db",
                        "ownerReferences": [
                            {
                                "kind": "StatefulSet",
                                "name": "zk"
                            }
                        ]
                    },
                    "spec": {
                        "nodeName": "w1",
                        "containers": [
                            {
                                "name": "main",
                                "image": "zookeeper:3.9"
                            }
                        ]
                    },
                    "status": {
                        "phase": "Running",
                        "conditions": [
                            {
                                "type": "Ready",
                                "status": "True"
                            }
                        ]
                    }
                },
                {
                    "apiVersion": "v1",
                    "kind": "Pod",
                    "metadata": {
                        "name": "zk-1",
                        "namespace": "db",
                        "ownerReferences": [
                            {
                                "kind": "StatefulSet",
                                "name": "zk"
                            }
                        ]
                    },
                    "spec": {
                        "nodeName": "w2",
                        "containers": [
                            {
                                "name": "main",
                                "image": "zookeeper:3.9"
                            }
                        ]
                    },
                    "status": {
                        "phase": "Running",
                        "conditions": [
                            {
                                "type": "Ready",
                                "status": "True"
                            }
                        ]
                    }
                },
                {
                    "apiVersion": "v1",
                    "kind": "Pod",
                    "metadata": {
                        "name": "zk-2",
                        "namespace": "db",
                        "ownerReferences": [
                            {
                                "kind": "StatefulSet",
                                "name": "zk"
                            }
                        ]
                    },
                    "spec": {
                        "nodeName": "w3",
                        "containers": [
                            {
                                "name": "main",
                                "image": "zookeeper:3.9"
                            }
                        ]
                    },
                    "status": {
                        "phase": "Running",
                        "conditions": [
                            {
                                "type": "Ready",
                                "status": "True"
                            }
                        ]
                    }
                }
            ],
            "kind": "List",
            "metadata": {
                "resourceVersion": ""
            }
        }
    - tool: ssh
      out: |
        {
            "apiVersion": "v1",
            "items": [],
            "kind": "List",
            "metadata": {
                "resourceVersion": ""
            }
        }
  run: can drain w1 --pause 1m --format json --connect kubernetes --via 'ssh jump' -- --context prod
  exit: 0
  text: ['"drain": ?\{"command": ?"ssh jump \''kubectl --context prod drain w1']

- name: own-context-own-command
  why: the same for the user's command
  tools:
    - tool: ssh
      out: |
        {
            "apiVersion": "v1",
            "items": [
                {
                    "apiVersion": "v1",
                    "kind": "Node",
                    "metadata": {
                        "name": "w1",
                        "labels": {
                            "topology.kubernetes.io/zone": "z1"
                        }
                    },
                    "status": {
                        "conditions": [
                            {
                                "type": "Ready",
                                "status": "True"
                            }
                        ]
                    }
                },
                {
                    "apiVersion": "v1",
                    "kind": "Node",
                    "metadata": {
                        "name": "w2",
                        "labels": {
                            "topology.kubernetes.io/zone": "z2"
                        }
                    },
                    "status": {
                        "conditions": [
                            {
                                "type": "Ready",
                                "status": "True"
                            }
                        ]
                    }
                },
                {
                    "apiVersion": "v1",
                    "kind": "Node",
                    "metadata": {
                        "name": "w3",
                        "labels": {
                            "topology.kubernetes.io/zone": "z3"
                        }
                    },
                    "status": {
                        "conditions": [
                            {
                                "type": "Ready",
                                "status": "True"
                            }
                        ]
                    }
                }
            ],
            "kind": "List",
            "metadata": {
                "resourceVersion": ""
            }
        }
        {
            "apiVersion": "v1",
            "items": [
                {
                    "apiVersion": "v1",
                    "kind": "Pod",
                    "metadata": {
                        "name": "zk-0",
                        "namespace": "db",
                        "ownerReferences": [
                            {
                                "kind": "StatefulSet",
                                "name": "zk"
                            }
                        ]
                    },
                    "spec": {
                        "nodeName": "w1",
                        "containers": [
                            {
                                "name": "main",
                                "image": "zookeeper:3.9"
                            }
                        ]
                    },
                    "status": {
                        "phase": "Running",
                        "conditions": [
                            {
                                "type": "Ready",
                                "status": "True"
                            }
                        ]
                    }
                },
                {
                    "apiVersion": "v1",
                    "kind": "Pod",
                    "metadata": {
                        "name": "zk-1",
                        "namespace": "db",
                        "ownerReferences": [
                            {
                                "kind": "StatefulSet",
                                "name": "zk"
                            }
                        ]
                    },
                    "spec": {
                        "nodeName": "w2",
                        "containers": [
                            {
                                "name": "main",
                                "image": "zookeeper:3.9"
                            }
                        ]
                    },
                    "status": {
                        "phase": "Running",
                        "conditions": [
                            {
                                "type": "Ready",
                                "status": "True"
                            }
                        ]
                    }
                },
                {
                    "apiVersion": "v1",
                    "kind": "Pod",
                    "metadata": {
                        "name": "zk-2",
                        "namespace": "db",
                        "ownerReferences": [
                            {
                                "kind": "StatefulSet",
                                "name": "zk"
                            }
                        ]
                    },
                    "spec": {
                        "nodeName": "w3",
                        "containers": [
                            {
                                "name": "main",
                                "image": "zookeeper:3.9"
                            }
                        ]
                    },
                    "status": {
                        "phase": "Running",
                        "conditions": [
                            {
                                "type": "Ready",
                                "status": "True"
                            }
                        ]
                    }
                }
            ],
            "kind": "List",
            "metadata": {
                "resourceVersion": ""
            }
        }
  run: can drain w1 --pause 1m -- ssh jump kubectl get nodes,pods -A --context=prod -o json
  exit: 0
  text: [ssh jump 'kubectl --context=prod drain w1]
