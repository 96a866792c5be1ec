faultline: 1
title: a single zone
levels: [az, node]
topology: {a: [a1, a2, a3]}
services:
  s: {spread: {az: 3}, survive: {data: az}, replicas: [a1, a2, a3]}
