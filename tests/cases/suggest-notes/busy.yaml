faultline: 1
levels: [node]
topology: [b1, b2, b3]
services:
  k: {system: kafka, survive: [node], shards: {t-(0..1): [b1, b2, b3], t-(2..3): [b2,b3,b1], t-(4..5): [b3,b1,b2]}}
