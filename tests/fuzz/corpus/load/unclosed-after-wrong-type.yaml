faultline: 1
levels: {[az,pology: [a]
