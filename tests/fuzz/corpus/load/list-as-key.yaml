faultline: 1
levels: {[az, n]: x, rack: y}
topology: [a]
