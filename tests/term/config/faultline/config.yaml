keys: {help: H, present: V}
