faultline: 1
whatever: "open
