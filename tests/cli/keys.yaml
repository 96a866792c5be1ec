- name: keys-list
  run: keys
  exit: 0
  stdout: |
    K              toggle-kill      kill the selected domain; again: heal it
    D              toggle-drain     drain it: an orderly shutdown, no replica moves
    X              toggle-cut       cut it off; 2 marked: cut them from each other
    Z              toggle-slow      slow it down by 200 ms; again: as fast as before
    R              restore          heal the selected domain; on a shard, its failed replicas
    T              pass-time        let time pass: systems replace lost replicas
    A              accept-group     take the next step: promote, restore or force
    S              suggest          what should change, to meet requirements
    M              move             pick up the selected replica, and see where it is safe
    +              add-replica      add a replica to the selected shard
    Del            remove-replica   remove the selected replica
    L              make-leader      make the selected replica the leader
    E              save             save your edits; shows them and asks first
    u [            undo             undo the last step or edit
    ] ^R           redo             redo it, or take the next step of a scenario
    b              branch           go to the selected step; your next action starts a branch
    x              drop-branch      delete the branch of the selected step; asks first
    Space          mark             mark several, then act on all in one step
    w              hurts            worst failures: what does the most damage
    p              pairs            two failures at once, or single ones again
    d              together         what can be shut down together
    W              revive           what should come back first after failures
    m              matrix           matrix: what each failure would do to each service
    t              rank-by          only effects on writes, on reads, on data; then all
    Space PgDn     next-slide       the answer, or the next slide or step
    Enter          go-on            the same
    PgUp           slide-before     the previous slide or step
    Right l        answer           next answer for the selected service
    Left h         answer-before    previous answer
    0-9            hands            votes of the audience for this answer
    i              hint             what the selected service needs to keep running
    . b            black            black screen, and back
    . b            class-black      black screen for the audience, and back
    n              notes            notes, and what an operator would be told
    t              try              try it in the explorer; again: back to the lesson
    t              lesson           the lesson of this file
    p              predict          quiz mode: predict first, then see
    P              present          presentation mode: slides for an audience
    /              search           find a name in the current list; in help, a word
    n              search-next      next match
    N              search-previous  previous match
    f              filter           filter shards: stopped orders in:rack-1
    :              prompt           type a command: kill a and drain b
    o              explorations     open a scenario or a saved session
    s              name             name this session
    r              reload           read the file again; your steps stay
    F              forget           forget members of a live cluster that were removed on purpose
    y              copy             copy the command line for this state
    Y              picture          write a picture and its text into files
    Tab            next-panel       next view
    Shift-Tab      previous-panel   previous view
    1              domains          Map: the topology, and what runs where
    2              groups           Shards: the worst first
    3              why              all problems and weak spots, and why
    4              timeline         Timeline: your steps, and how long recovery takes
    5              map              Map; from a shard: its replicas
    6              services         Services: what each service survives
    7              replicas         Replicas: where they are, and what has its quorum
    i              about            what the file says about itself and its scenario
    Up k           up               up
    Down j         down             down
    PgUp ^B ^U     page-up          one page up
    PgDn ^F ^D     page-down        one page down
    Space          more             scroll the help, or the text below a list
    Home g         first            to the first one
    End G          last             to the last one
    Left h         fold             left; fold a domain; in an answer, the level above
    Right l        unfold           right; open a domain; in an answer, the level below
    Enter          enter            zoom into a domain; details of a service
    v              columns          more columns: latency, odds of an outage, traffic
    >              order            sort: worst first, longest RPO or RTO, as in the file
    v              show-replicas    keep the replicas of a service or shard marked
    e              expand           show smaller domains
    c              collapse         show larger domains
    Esc Backspace - back             go back
    ^L             redraw           redraw the screen
    ^Z             suspend          suspend the program
    ?              help             help
    q              quit             close the open view; quit
    ^C             interrupt        quit
    Enter          (while typing)   do it
    Esc ^C         (while typing)   close the prompt
    Tab            (while typing)   complete an action, a domain or a service; in a filter, a term
    Up ^P          (while typing)   earlier line
    Down ^N        (while typing)   later line
    Left ^B        (while typing)   one character left
    Right ^F       (while typing)   one character right
    Home ^A        (while typing)   to the start of the line
    End ^E         (while typing)   to the end of the line
    Backspace ^H   (while typing)   delete to the left; in an empty line, close
    Del ^D         (while typing)   delete to the right
    ^Left          (while typing)   one word left
    ^Right         (while typing)   one word right
    ^W ^Backspace  (while typing)   delete the word to the left
    ^Del           (while typing)   delete the word to the right
    ^U             (while typing)   delete everything to the left
