- name: completion-bad
  why: it is for three shells
  steps:
    - run: completion
      exit: 2
      stderr: |
        faultline completion: missing shell name: bash, zsh or fish
        try 'faultline completion --help'
    - run: completion tcsh
      exit: 2
      stderr: |
        faultline completion: no completion for 'tcsh'; supported shells: bash, zsh, fish
        try 'faultline completion --help'
    - run: completion bash zsh
      exit: 2
      stderr: |
        faultline completion: missing shell name: bash, zsh or fish
        try 'faultline completion --help'
