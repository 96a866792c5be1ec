# Findings that 'faultline check' accepts as long as they get no worse.
# Delete an entry to see its finding again. In a merge, keep both sides.
faultline-baseline: 2
findings:
  - {file: partial.yaml, code: FL099, severity: warning, about: 668efaa37ef05e7f, message: "1 topic has only some of its partitions here, as filters such as --under-replicated-partitions print it: 'kafka-topics.sh --describe' without filters prints all"}
