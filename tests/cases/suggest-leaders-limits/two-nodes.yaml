faultline: 1
levels: [node]
topology: [b1, b2, b3, b4, b5]
services:
  k: {system: kafka, survive: [2 node], min_insync: 1, shards: {t-(0..1): [b1, b3, b2], t-(2..3): [b1, b2, b3], t-(4..5): [b2,b4,b3], t-(6..7): [b2,b3,b4], t-(8..9): [b3,b5,b4], t-(10..11): [b3,b4,b5], t-(12..13): [b4,b1,b5], t-(14..15): [b4,b5,b1], t-(16..17): [b5,b2,b1], t-(18..19): [b5,b1,b2]}}
