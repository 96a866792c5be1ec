# What clients read from a system without a leader.

- name: reads-without-data-are-never-stale
  why: A read can miss a write only if the replicas store it.
  shell: |
    for case in members:stale none:yes; do
      design "s: {system: multi-master, data_in: ${case%:*}, replicas: [a1, b1, c1]}" >p.yaml
      echo 'lesson: [{say: x, ask: kill a1, questions: [reads in c]}]' >>p.yaml
      run 0 lesson p.yaml --notes
      says "s: ${case#*:}"
    done

- name: reads-by-the-majority-of-a-shrunken-side
  why: Each side has dropped the other's members, so its majority misses what the other side writes.
  shell: |
    design 's: {system: multi-master, write: 1, read: majority, electorate: live, replicas: [b1, a2, a1, c1]}' >p.yaml
    echo 'lesson: [{say: x, ask: isolate a1 then kill c3 then drain a2, questions: [reads in a1, reads in b1]}]' >>p.yaml
    run 0 lesson p.yaml --notes
    says 's: stale'
    lacks 's: yes'
