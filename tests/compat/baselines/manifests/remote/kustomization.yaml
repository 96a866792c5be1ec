resources: [db.yaml, https://example.invalid/crds.yaml]
replicas: [{name: db, count: 5}]
