about: every copy prepares a write, and then all commit it
source: "a pattern, not a product; PostgreSQL documentation, PREPARE TRANSACTION; read 2026-12"
late: true
names: [2pc, two-phase]
keywords: [xa, distributed-transaction]
notes:
  - Every participant has a copy and must vote, so one failure stops writes. Each further copy makes that more likely.
  - A write takes two round trips to the farthest participant, one to prepare and one to commit.
  - A prepared transaction keeps its locks until the coordinator decides. The model takes the worst case, in which these locks also block all reads.
assumes:
  - {text: its transaction coordinator, service: coordinator, system: primary-backup, mode: down}
leader: none
write: all
read: 1
confirm: two-phase
repair: none
offers:
  source: "a pattern, not a product"
