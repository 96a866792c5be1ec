- name: import-nats
  why: quay-4 doesn't answer, and quay-3 lacks recent messages of a stream
  fixture: import-nats
  steps:
    - run: import quay-1.json quay-2.json quay-3.json
      exit: 0
      stdout: |
        # faultline import quay-1.json quay-2.json quay-3.json
        faultline: 1
        title: NATS JetStream, from quay-1.json, quay-2.json and quay-3.json
        levels: [server]

        topology: [quay-1, quay-2, quay-3, quay-4]

        services:
          streams:
            system: nats-jetstream
            survive: {writes: [server], reads: [server], data: [server], min_replicas: 2} # default requirement
            shards:
              TOLL:cargo: [quay-1, quay-3, quay-4]
              cargo: [quay-1, quay-2, quay-3]
              notes: [quay-1]

        scenarios:
          as-found:                           # down at the time of the export
            - stop streams/cargo quay-3
            - kill quay-4
      stderr: |
        quay-1.json: NATS JetStream, /jsz: 3 machines
        quay-2.json: NATS JetStream, /jsz: 1 more machine
        quay-3.json: NATS JetStream, /jsz: no more machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: quay-4 was down when the export was made; scenario 'as-found' starts with it down (quay-1.json:77)
        note: 1 of 7 replicas were up but not in sync, and are stopped in scenario 'as-found'
    - run: import quay-3.json quay-1.json
      exit: 0
      stdout: |
        # faultline import quay-3.json quay-1.json
        faultline: 1
        title: NATS JetStream, from quay-3.json and quay-1.json
        levels: [server]

        topology: [quay-1, quay-2, quay-3, quay-4]

        services:
          streams:
            system: nats-jetstream
            survive: {writes: [server], reads: [server], data: [server], min_replicas: 2} # default requirement
            shards:
              TOLL:cargo: [quay-1, quay-3, quay-4]
              cargo: [quay-1, quay-2, quay-3]
              notes: [quay-1]

        scenarios:
          as-found:                           # down at the time of the export
            - stop streams/cargo quay-3
            - kill quay-4

        doubts:                               # what the exports leave unknown; remove what you have resolved
          nats-servers:
            text: a server lists only the streams that it has, and some weren't asked
            reading: more
            run: curl -sS 'http://HOST:8222/jsz?accounts=true&streams=true&config=true&limit=1000000', for each server
      stderr: |
        quay-3.json: NATS JetStream, /jsz: 3 machines
        quay-1.json: NATS JetStream, /jsz: 1 more machine
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: quay-4 was down when the export was made; scenario 'as-found' starts with it down (quay-3.json:63)
        note: 1 of 7 replicas were up but not in sync, and are stopped in scenario 'as-found'
        warning: a server lists only the streams that it has: also import /jsz of the others (quay-1.json:1)
    - run: import quay-2.json
      exit: 0
      stdout: |
        # faultline import quay-2.json
        faultline: 1
        title: NATS JetStream, from quay-2.json
        levels: [server]

        topology: [quay-1, quay-2, quay-3, quay-4]

        services:
          streams:
            system: nats-jetstream
            survive: {writes: [server], reads: [server], data: [server]} # default requirement
            shards:
              cargo: [quay-1, quay-2, quay-3]

        scenarios:
          as-found:                           # down at the time of the export
            - kill quay-4

        doubts:                               # what the exports leave unknown; remove what you have resolved
          nats-servers:
            text: a server lists only the streams that it has, and some weren't asked
            reading: more
            run: curl -sS 'http://HOST:8222/jsz?accounts=true&streams=true&config=true&limit=1000000', for each server
      stderr: |
        quay-2.json: NATS JetStream, /jsz: 3 machines
        note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
        note: quay-4 was down when the export was made; scenario 'as-found' starts with it down (quay-2.json:25)
        warning: a server lists only the streams that it has: also import /jsz of the others (quay-2.json:1)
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
  stdout: |
    # faultline import jsz-n1.json
    faultline: 1
    title: NATS JetStream, from jsz-n1.json
    levels: [server]

    topology: [n1, n2, n3]

    services:
      streams:
        system: nats-jetstream
        survive: {writes: [server], reads: [server], data: [server]} # default requirement
        shards:
          S: [n1, n2, n3]

    doubts:                               # what the exports leave unknown; remove what you have resolved
      nats-servers:
        text: a server lists only the streams that it has, and some weren't asked
        reading: more
        run: curl -sS 'http://HOST:8222/jsz?accounts=true&streams=true&config=true&limit=1000000', for each server
  stderr: |
    jsz-n1.json: NATS JetStream, /jsz: 2 machines
    note: no export has locations, so all machines are side by side, and results don't cover zones or racks; add them with --topology FILE
    warning: a server lists only the streams that it has: also import /jsz of the others (jsz-n1.json:1)
