- name: load-can-kafka-next-in-list
  why: The leader of s0 is b1, and b2 is the next in its list. b2 then leads two shards of 60 % each.
  yaml: '{"faultline": 1, "levels": ["az", "node"], "topology": {"a": ["b1"], "b": ["b2"], "c": ["b3"]}, "domains": {"node": {"load": "60%"}}, "services": {"o": {"system": "kafka", "shards": {"s0": ["b1", "b2", "b3"], "s1": ["b2", "b3", "b1"], "s2": ["b3", "b1", "b2"]}}}}'
  run: can FILE kill b1
  exit: 1
  text: ['^no: ', 'why: +b2 would run at 120% of capacity or more']

- name: load-can-one-shard-is-not-divided
  why: One of the two standbys becomes the primary and gets all of the 70 %. Half for each would be a false yes.
  yaml: '{"faultline": 1, "levels": ["node"], "topology": ["db1", "db2", "db3"], "domains": {"db1": {"load": "70%", "max_load": 16}, "db2": {"max_load": 8}, "db3": {"max_load": 16}}, "services": {"shop": {"system": "postgres-patroni", "replicas": ["db1", {"at": "db2", "role": "standby"}, {"at": "db3", "role": "standby"}]}}}'
  run: can FILE kill db1
  exit: 1
  text: [db2 might run at 140% of capacity]

- name: load-missing-load
  why: b2 leads s1, but nobody has said how busy it is. Counting it as idle would be a false yes.
  yaml: '{"faultline": 1, "levels": ["az", "node"], "topology": {"a": ["b1"], "b": ["b2"], "c": ["b3"]}, "domains": {"b1": {"load": "60%"}, "b3": {"load": "60%"}}, "services": {"o": {"system": "kafka", "shards": {"s0": ["b1", "b2", "b3"], "s1": ["b2", "b3", "b1"], "s2": ["b3", "b1", "b2"]}}}}'
  run: whatif FILE kill b1
  exit: 1
  text: ['error\[FL023\]']

- name: load-load-without-unit
  why: 60 may mean 60 %, or 60 requests per second. It is an error that names both.
  yaml: '{"faultline": 1, "levels": ["az", "node"], "topology": {"a": ["b1"], "b": ["b2"], "c": ["b3"]}, "domains": {"node": {"load": 60}}, "services": {"o": {"system": "kafka", "shards": {"s0": ["b1", "b2", "b3"], "s1": ["b2", "b3", "b1"], "s2": ["b3", "b1", "b2"]}}}}'
  run: whatif FILE kill b1
  exit: 1
  text: ['error\[FL043\]']

- name: load-check-worst-zone
  why: >-
    survive names az, so all zones are tried. If a fails, b1 gets s0 and s2: 3 x 25 %. If b fails, c1 gets s3, and c2 gets
    s4. If c fails, a1 gets s5. Only b1 carries more than it can.
  yaml: '{"faultline": 1, "levels": ["az", "node"], "topology": {"a": ["a1", "a2"], "b": ["b1", "b2"], "c": ["c1", "c2"]}, "domains": {"a1": {"load": "80%"}, "a2": {"load": "40%"}, "b1": {"load": "30%"}, "b2": {"load": "30%"}, "c1": {"load": "20%"}, "c2": {"load": "20%"}}, "services": {"o": {"system": "kafka", "survive": ["az"], "shards": {"s0": ["a1", "b1", "c1"], "s1": ["a2", "b2", "c2"], "s2": ["a1", "b1", "c2"], "s3": ["b1", "c1", "a1"], "s4": ["b2", "c2", "a2"], "s5": ["c1", "a1", "b1"], "s6": ["c2", "a2", "b2"]}}}}'
  run: check FILE --quiet --select FL314 --fail-on warning
  exit: 1
  text: ['warning\[FL314\] b1 would run at 110% of capacity if az a fails']

- name: load-check-lower-limit
  why: >-
    The file asks that no node carries more than 80 % after the failure of a zone. 90 % are too much, and would be
    accepted otherwise.
  yaml: '{"faultline": 1, "levels": ["az", "node"], "topology": {"a": ["b1"], "b": ["b2"], "c": ["b3"]}, "domains": {"node": {"load": "45%"}}, "services": {"o": {"system": "kafka", "survive": {"writes": ["az"], "load": {"az": "80%"}}, "shards": {"s0": ["b1", "b2", "b3"], "s1": ["b2", "b3", "b1"], "s2": ["b3", "b1", "b2"]}}}}'
  run: check FILE --quiet --select FL314 --fail-on warning
  exit: 1
  text: ['(?s)warning\[FL314\] b2 would run at 90% of capacity if az a fails.*the limit is 80%']

- name: load-check-only-once
  why: Both services run on the same machines. The same zone and the same machine are reported once, for the first service.
  yaml: '{"faultline": 1, "levels": ["az", "node"], "topology": {"a": ["b1"], "b": ["b2"], "c": ["b3"]}, "domains": {"node": {"load": "60%"}}, "services": {"o": {"system": "kafka", "survive": ["az"], "shards": {"s0": ["b1", "b2", "b3"], "s1": ["b2", "b3", "b1"], "s2": ["b3", "b1", "b2"]}}, "p": {"system": "kafka", "survive": ["az"], "shards": {"t0": ["b1", "b2", "b3"], "t1": ["b2", "b3", "b1"], "t2": ["b3", "b1", "b2"]}}}}'
  run: check FILE --quiet --select FL314 --fail-on warning
  exit: 1
  text: ['warning\[FL314\] b2 would run at 120% of capacity if az a fails']

- name: load-suggest-other-followers
  why: >-
    b1 leads s0 and s1, and b2 is next for both. b2 would carry 60 + 60 %. With b3 next for one of them, b2 and b3 carry
    90 %. Only followers change places, in one list.
  yaml: '{"faultline": 1, "levels": ["az", "node"], "topology": {"a": ["b1"], "b": ["b2"], "c": ["b3"]}, "domains": {"node": {"load": "60%"}}, "services": {"o": {"system": "kafka", "survive": ["node"], "shards": {"s0": ["b1", "b2", "b3"], "s1": ["b1", "b2", "b3"], "s2": ["b2", "b3", "b1"], "s3": ["b2", "b1", "b3"], "s4": ["b3", "b1", "b2"], "s5": ["b3", "b2", "b1"]}}}}'
  run: check FILE --quiet --select FL314 --fail-on warning
  exit: 1
  text: ['warning\[FL314\] b2 would run at 120% of capacity if b1 fails']

- name: load-of-a-zone
  why: The brokers have the replicas, and a zone does not carry anything itself.
  yaml: '{"faultline": 1, "levels": ["az", "node"], "topology": {"a": ["b1"], "b": ["b2"], "c": ["b3"]}, "domains": {"az": {"load": "60%"}}, "services": {"o": {"system": "kafka", "shards": {"s0": ["b1", "b2", "b3"], "s1": ["b2", "b3", "b1"], "s2": ["b3", "b1", "b2"]}}}}'
  run: check FILE --quiet
  exit: 1
  text: ['error\[FL043\] .*is not a machine']

- name: load-of-everything
  why: The name of the domain that contains all others is root.
  yaml: '{"faultline": 1, "levels": ["az", "node"], "topology": {"a": ["b1"], "b": ["b2"], "c": ["b3"]}, "domains": {"root": {"load": "60%"}}, "services": {"o": {"system": "kafka", "shards": {"s0": ["b1", "b2", "b3"], "s1": ["b2", "b3", "b1"], "s2": ["b3", "b1", "b2"]}}}}'
  run: check FILE --quiet
  exit: 1
  text: ['error\[FL043\] ''root'' is not a machine']

- name: load-in-two-units
  why: MB/s and requests per second cannot be compared.
  yaml: '{"faultline": 1, "levels": ["az", "node"], "topology": {"a": ["b1"], "b": ["b2"], "c": ["b3"]}, "domains": {"node": {"load": "60MB/s", "max_load": "100/s"}}, "services": {"o": {"system": "kafka", "shards": {"s0": ["b1", "b2", "b3"], "s1": ["b2", "b3", "b1"], "s2": ["b3", "b1", "b2"]}}}}'
  run: check FILE --quiet
  exit: 1
  text: ['error\[FL043\] .*another one is']

- name: load-amount-without-most
  why: Nobody has said what 60 MB/s mean for a machine.
  yaml: '{"faultline": 1, "levels": ["az", "node"], "topology": {"a": ["b1"], "b": ["b2"], "c": ["b3"]}, "domains": {"node": {"load": "60MB/s"}}, "services": {"o": {"system": "kafka", "shards": {"s0": ["b1", "b2", "b3"], "s1": ["b2", "b3", "b1"], "s2": ["b3", "b1", "b2"]}}}}'
  run: check FILE --quiet
  exit: 1
  text: ['error\[FL023\] .*max_load']

- name: load-percent-of-a-service
  why: A shard has no size of which it could be a percentage.
  yaml: '{"faultline": 1, "levels": ["az", "node"], "topology": {"a": ["b1"], "b": ["b2"], "c": ["b3"]}, "domains": {"node": {"max_load": "60MB/s"}}, "services": {"o": {"system": "kafka", "load": "10%", "shards": {"s0": ["b1", "b2", "b3"], "s1": ["b2", "b3", "b1"], "s2": ["b3", "b1", "b2"]}}}}'
  run: check FILE --quiet
  exit: 1
  text: ['error\[FL043\] .*is not a load']

- name: load-required-but-unknown
  why: survive asks for room, and no machine has a load.
  yaml: '{"faultline": 1, "levels": ["az", "node"], "topology": {"a": ["b1"], "b": ["b2"], "c": ["b3"]}, "services": {"o": {"system": "kafka", "survive": {"load": ["az"]}, "shards": {"s0": ["b1", "b2", "b3"], "s1": ["b2", "b3", "b1"], "s2": ["b3", "b1", "b2"]}}}}'
  run: check FILE --quiet
  exit: 1
  text: ['error\[FL023\] .*''load'' is required']

- name: load-most-for-some
  why: b2 and b3 have no max_load, so nobody knows what they can carry.
  yaml: '{"faultline": 1, "levels": ["az", "node"], "topology": {"a": ["b1"], "b": ["b2"], "c": ["b3"]}, "domains": {"node": {"load": "40%"}, "b1": {"max_load": 16}}, "services": {"o": {"system": "kafka", "shards": {"s0": ["b1", "b2", "b3"], "s1": ["b2", "b3", "b1"], "s2": ["b3", "b1", "b2"]}}}}'
  run: check FILE --quiet
  exit: 1
  text: ['error\[FL023\] .*max_load']
