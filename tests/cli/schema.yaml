- name: schema-bad
  why: it takes one name
  steps:
    - run: schema cluster.yaml
      exit: 2
      stderr: |
        faultline schema: unknown schema 'cluster.yaml'; use file or settings
        try 'faultline schema --help'
    - run: schema --format json
      exit: 2
      stderr: |
        faultline schema: unknown option '--format'
        try 'faultline schema --help'
    - run: help schema
      exit: 0
      stdout: |
        examples:
          faultline schema > faultline.schema.json

        usage: faultline schema [OPTIONS] [file|settings]

        Prints the JSON Schema (draft-07) of placement files or of .faultline.yaml.
        Editors with a YAML language server use it for completion and validation if the
        first line of a file refers to it:

          # yaml-language-server: $schema=faultline.schema.json

        options:
          -h, --help                  show this help
    - run: schema settings file
      exit: 2
      stderr: |
        faultline schema: one schema at a time: file or settings
        try 'faultline schema --help'
