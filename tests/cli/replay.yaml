- name: replay-without-terminal
  needs: [explorer]
  run: replay 3
  exit: 2
  stderr: |
    faultline replay: the explorer needs a terminal; without one, use: faultline log 3
