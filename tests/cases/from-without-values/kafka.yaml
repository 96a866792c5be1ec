faultline: 1
levels: [rack, node]
topology: {a: [broker-1], b: [broker-2], c: [broker-3]}
services:
  o: {system: kafka, groups: {from: {file: topics.txt}}}
