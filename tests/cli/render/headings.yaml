# The grid cuts the names above its columns only as far as it must.

- name: cut-headings-keep-the-word-that-differs
  why: A prefix and a digit, as in us…1 and us…2, don't tell these regions apart.
  steps:
    - files:
        a.yaml: |
          faultline: 1
          levels: [region, az]
          topology:
            us-east-1: [us-east-1a, us-east-1b, us-east-1c]
            us-west-2: [us-west-2a, us-west-2b, us-west-2c]
            ap-southeast-2: [ap-southeast-2a, ap-southeast-2b, ap-southeast-2c]
          services:
            locks: {system: etcd, replicas: [us-east-1a, us-west-2a, ap-southeast-2a]}
        b.yaml: |
          faultline: 1
          levels: [region, az]
          topology:
            eu-west-1: [eu-west-1a, eu-west-1b]
            eu-central-2: [eu-central-2a, eu-central-2b]
            us-east-1: [us-east-1a, us-east-1b]
          services:
            locks: {system: etcd, replicas: [eu-west-1a, eu-central-2a, us-east-1a]}
      run: render a.yaml --panel replicas --size 88x24
      text: ['east-1 +\S*west-2 +ap-s\S+ .*Need']
    - run: render b.yaml --panel replicas --size 80x24
      text: ['west-1 +\S*central-2 +us\S+1 .*Need']
    - run: render a.yaml --panel replicas --size 88x24 --ascii
      text: ['east-1<? *\S*west-2 +ap\S+ .*Need']
