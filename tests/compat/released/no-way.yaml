faultline: 1
levels: [az, node]
topology: {a: [a1, a2, a3], b: [b1, b2, b3]}
domains: {az: {rtt: 1ms}, root: {rtt: 2ms}}
services:
  kv: {survive: az, groups: {kv-0: [a1, a2, b1, b2, b3], kv-1: [a1, b1]}}
  s: {spread: {az: 1}, groups: {s0: [a1, a2, b1]}}
  t: {write: all, survive: node, groups: {s0: [a1, a2, b1]}}
  e: {spread: {az: at least 3}, groups: {s0: [a1, a2, b1]}}
