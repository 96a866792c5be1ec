- name: import-nats
  why: quay-4 doesn't answer, and quay-3 lacks recent messages of a stream
  fixture: import-nats
  steps:
    - run: import quay-1.json quay-2.json quay-3.json
      exit: 0
      facts: |
        printed: note*3
        faultline: 1
        title: NATS JetStream, from quay-1.json, quay-2.json and quay-3.json
        levels: [server]
        topology: [quay-1, quay-2, quay-3, quay-4]
        services:
          streams:
            system: nats-jetstream
            survive: {writes: [server], reads: [server], data: [server], min_replicas: 2}
            shards:
              TOLL:cargo: [quay-1, quay-3, quay-4]
              cargo: [quay-1, quay-2, quay-3]
              notes: [quay-1]
        scenarios:
          as-found:
            - stop streams/cargo quay-3
            - kill quay-4
      mentions: |
        quay-1.json 3 | quay-2.json 1 | quay-3.json | quay-4 as-found quay-1.json 77 | 1 7 as-found
    - run: import quay-3.json quay-1.json
      exit: 0
      facts: |
        printed: note*3 warning
        faultline: 1
        title: NATS JetStream, from quay-3.json and quay-1.json
        levels: [server]
        topology: [quay-1, quay-2, quay-3, quay-4]
        services:
          streams:
            system: nats-jetstream
            survive: {writes: [server], reads: [server], data: [server], min_replicas: 2}
            shards:
              TOLL:cargo: [quay-1, quay-3, quay-4]
              cargo: [quay-1, quay-2, quay-3]
              notes: [quay-1]
        scenarios:
          as-found:
            - stop streams/cargo quay-3
            - kill quay-4
        doubts:
          nats-servers:
            reading: more
            run: curl -sS 'http://HOST:8222/jsz?accounts=true&streams=true&config=true&limit=1000000', for each server
      mentions: |
        quay-3.json 3 | quay-1.json 1 | quay-4 as-found quay-3.json 63 | 1 7 as-found | quay-1.json 1
      says: |
        warning: a server lists only the streams that it has: also import /jsz of the others (quay-1.json:1)
        text: a server lists only the streams that it has, and some weren't asked
    - run: import quay-2.json
      exit: 0
      facts: |
        printed: note*2 warning
        faultline: 1
        title: NATS JetStream, from quay-2.json
        levels: [server]
        topology: [quay-1, quay-2, quay-3, quay-4]
        services:
          streams:
            system: nats-jetstream
            survive: {writes: [server], reads: [server], data: [server]}
            shards:
              cargo: [quay-1, quay-2, quay-3]
        scenarios:
          as-found:
            - kill quay-4
        doubts:
          nats-servers:
            reading: more
            run: curl -sS 'http://HOST:8222/jsz?accounts=true&streams=true&config=true&limit=1000000', for each server
      mentions: |
        quay-2.json 3 | quay-4 as-found quay-2.json 25 | quay-2.json 1
    - run: import --how nats
      exit: 0
      stdout: |
        curl -sS 'http://HOST:8222/jsz?accounts=true&streams=true&config=true&limit=1000000' > jsz-HOST.json
        faultline import jsz-HOST.json -o cluster.yaml

        Run it for each server, and import all files together: a server lists only its own streams. The monitoring port
        is set by 'http_port' of the server, or -m. Without 'limit', a reply has only the first 1024 accounts.

        Not imported: the locations of servers, mirrors and sources, and consumers.

        Assumed settings, to save as another file for the import:
          (set -x; :
          curl -s 'http://HOST:8222/jsz?streams=true&config=true'
          ) > settings.txt 2>&1

- name: import-real-nats-up
  why: the state of one server, without its own name
  fixture: import-real-nats-up
  run: import jsz-n1.json
  exit: 0
  facts: |
    printed: note warning
    faultline: 1
    title: NATS JetStream, from jsz-n1.json
    levels: [server]
    topology: [n1, n2, n3]
    services:
      streams:
        system: nats-jetstream
        survive: {writes: [server], reads: [server], data: [server]}
        shards:
          S: [n1, n2, n3]
    doubts:
      nats-servers:
        reading: more
        run: curl -sS 'http://HOST:8222/jsz?accounts=true&streams=true&config=true&limit=1000000', for each server
  mentions: |
    jsz-n1.json 2 | jsz-n1.json 1
