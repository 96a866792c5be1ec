# Written by `lab.py --save fix`. `pause` is the longest during the fix, and `runs` is about the failure after it.
restart:
  edits:
  - do: set
    key: synchronous_node_count
    value: '2'
  how:
  - patronictl edit-config --set synchronous_node_count=2, and wait until patronictl list shows two synchronous standbys
  missing: 0
  pause: 0.3
  runs: true
  should_run: true
  version: Patroni 3.0.2
  writes: 180
restart-control:
  edits:
  - do: set
    key: synchronous_node_count
    value: '2'
  how:
  - patronictl edit-config --set synchronous_node_count=2, and wait until patronictl list shows two synchronous standbys
  missing: null
  runs: false
  version: Patroni 3.0.2
  writes: 35
