- name: cli-bad-choice
  steps:
    - run: check --format yaml ../shop/input.yaml
      exit: 2
      stderr: |
        faultline check: option '--format' is text, json, gcc, github, gitlab, sarif, junit, xunit, checkstyle or rdjson, not 'yaml'
        try 'faultline check --help'
    - run: check --fail-on errors ../shop/input.yaml
      exit: 2
      stderr: |
        faultline check: option '--fail-on' is error, warning, note or never, not 'errors'; did you mean 'error'?
        try 'faultline check --help'
    - run: check --color sometimes ../shop/input.yaml
      exit: 2
      stderr: |
        faultline check: option '--color' is auto, always or never, not 'sometimes'
        try 'faultline check --help'
    - run: whatif --format=jsn ../shop/input.yaml
      exit: 2
      stderr: |
        faultline whatif: option '--format' is text or json, not 'jsn'; did you mean 'json'?
        try 'faultline whatif --help'

- name: cli-first-hour
  steps:
    - run: --verison
      exit: 2
      stderr: |
        faultline: unknown option '--verison'; did you mean '--version'?
        try 'faultline --help'
    - run: nosuch.yaml
      exit: 3
      stderr: |
        faultline: cannot read 'nosuch.yaml': No such file or directory
    - run: cuts --service nosuch ../shop/input.yaml
      exit: 2
      stderr: |
        faultline cuts: unknown service 'nosuch'; the file has orders, carts and archive
    - run: check --quiet ../shop/input.yaml ../shop/../shop/input.yaml
      exit: 1
      stdout: |
        ../shop/input.yaml:32:15: error[FL201] 'carts-0' stops if eu-1 fails
        ../shop/input.yaml:32:15: error[FL202] 'carts-0' may lose all data if eu-1 fails
           |
        32 |     survive: [az]
           |               ^~
           = why: it has all its replicas there
           = fix: move carts-0 from n2 to n5
           = and: move carts-0 from n3 to n6

- name: cli-help
  steps:
    - run: --help
      exit: 0
      stdout: |
        faultline: explore failure domains: what keeps quorum and what data is lost

        usage: faultline [FILE]
               faultline COMMAND [OPTIONS] [ARGUMENTS]

        commands:
          FILE        explore the file interactively (without FILE: an example)
          check       check placements against their requirements (CI, hooks, editors)
          whatif      simulate failures step by step and report the effects
          can         say whether domains can be taken down now
          batches     plan maintenance: which domains can be drained together
          worst       rank single or simultaneous failures by impact
          revive      plan a recovery, with or without the failed domains
          suggest     plan the changes that meet all requirements, and save them
          diff        compare two placements: does the change make things worse?
          connect     explore your own running cluster (Kafka, Kubernetes, Ceph, ...)
          import      create a placement file from cluster exports (Kafka, Ceph, ...)
          lesson      run a five-minute lesson, or solve and grade an exercise
          systems     list the built-in replication systems, or print one
          explain     explain a finding code or describe a file

        'faultline help --all' also lists share, odds, compare, sql and others.
        'faultline help COMMAND' shows examples, 'faultline --version' the version.
    - run: help
      exit: 0
      stdout: |
        faultline: explore failure domains: what keeps quorum and what data is lost

        usage: faultline [FILE]
               faultline COMMAND [OPTIONS] [ARGUMENTS]

        commands:
          FILE        explore the file interactively (without FILE: an example)
          check       check placements against their requirements (CI, hooks, editors)
          whatif      simulate failures step by step and report the effects
          can         say whether domains can be taken down now
          batches     plan maintenance: which domains can be drained together
          worst       rank single or simultaneous failures by impact
          revive      plan a recovery, with or without the failed domains
          suggest     plan the changes that meet all requirements, and save them
          diff        compare two placements: does the change make things worse?
          connect     explore your own running cluster (Kafka, Kubernetes, Ceph, ...)
          import      create a placement file from cluster exports (Kafka, Ceph, ...)
          lesson      run a five-minute lesson, or solve and grade an exercise
          systems     list the built-in replication systems, or print one
          explain     explain a finding code or describe a file

        'faultline help --all' also lists share, odds, compare, sql and others.
        'faultline help COMMAND' shows examples, 'faultline --version' the version.
    - run: -h
      exit: 0
      stdout: |
        faultline: explore failure domains: what keeps quorum and what data is lost

        usage: faultline [FILE]
               faultline COMMAND [OPTIONS] [ARGUMENTS]

        commands:
          FILE        explore the file interactively (without FILE: an example)
          check       check placements against their requirements (CI, hooks, editors)
          whatif      simulate failures step by step and report the effects
          can         say whether domains can be taken down now
          batches     plan maintenance: which domains can be drained together
          worst       rank single or simultaneous failures by impact
          revive      plan a recovery, with or without the failed domains
          suggest     plan the changes that meet all requirements, and save them
          diff        compare two placements: does the change make things worse?
          connect     explore your own running cluster (Kafka, Kubernetes, Ceph, ...)
          import      create a placement file from cluster exports (Kafka, Ceph, ...)
          lesson      run a five-minute lesson, or solve and grade an exercise
          systems     list the built-in replication systems, or print one
          explain     explain a finding code or describe a file

        'faultline help --all' also lists share, odds, compare, sql and others.
        'faultline help COMMAND' shows examples, 'faultline --version' the version.

- name: cli-help-of-commands
  steps:
    - run: help explore
      exit: 0
      stdout: |
        examples:
          faultline explore cluster.yaml --after 'kill us-1'

        usage: faultline explore [OPTIONS] [FILE...]

        Opens the explorer, where you fail domains and move replicas, with FILE or a
        built-in example. 'explore' can be omitted: 'faultline cluster.yaml'. Exports of
        a running cluster can be given instead: 'faultline topics.txt brokers.txt'. The
        explorer starts from the failures that the exports or the file's scenario
        'as-found' record. To start with everything up, add '--after heal'.

        options:
          -s, --scenario SCENARIO     step through this scenario from the file
              --topology FILE         a table or export of machine locations; overrides
                                      those in other exports
              --nodes NODES           for Kubernetes manifests: zones and nodes per
                                      zone, such as 3x4, or a file from 'kubectl get
                                      nodes -o json' (default: 3x3)
              --present               presentation mode: slides for an audience
              --ascii                 use only ASCII characters (default in non-UTF-8
                                      locales)
              --theme auto|dark|light|high-contrast|mono
                                      color theme
              --projector TERMINAL    show the slides on a second terminal, such as
                                      /dev/pts/5 (run 'tty' there)
              --no-mouse              disable mouse support
              --journal FILE          journal file (default: FAULTLINE_JOURNAL or the
                                      standard location)
              --no-journal            don't save this session
              --plain                 line mode without a full-screen interface, for
                                      screen readers
          -h, --help                  show this help

        common options:
          -a, --after ACTIONS         apply these actions or this scenario first: "kill
                                      us-1 then heal us-1"
              --load PERCENT          peak utilization of machines that have no 'load'
                                      in the file, such as 60%
              --assume ID             don't simulate the worst case of a missing fact;
                                      an answer that depends on one prints its ID
              --color auto|always|never
                                      auto: on a terminal, unless NO_COLOR is set
    - run: check --help
      exit: 0
      stdout: |
        examples:
          faultline check cluster.yaml
          faultline check deploy/ --format sarif=findings.sarif

        usage: faultline check [OPTIONS] [FILE|DIR|-]...

        Checks every service against the requirements set in its file. Each finding has
        its line, its reason and a fix. If a hook has refused your commit:

          faultline check FILE      shows the findings in full
          faultline suggest FILE    plans their fixes
          faultline explain FL201   explains a code

        To accept a finding, put '# faultline:ignore FL201 -- REASON' on its line.

        Exit status: 0 passed; 1 an error or a warning, such as a requirement that is
        missed or in doubt; 2 usage error; 3 read or write error; 4 stopped by --budget
        or Ctrl-C.

        A FILE is a placement, an export or a Kubernetes manifest; '-' is standard
        input. Directories are searched for *.yaml and *.yml files, without hidden ones
        or linked directories. A file found there or passed by pre-commit is skipped if
        it has no 'faultline' key. A hook, or --if-ours, also checks the files that
        include the ones you pass. Any other run fails if it finds nothing to check.

        --kubernetes adds manifests, and what your overlays build if Kustomize is
        installed. With --kustomize, a failed build is an error. Overlays that use a
        URL, a plugin or Helm are never built.

        options:
          -f, --format FORMAT[=FILE]  output format; repeat with =FILE for additional
                                      reports: text, json, gcc, github, gitlab, sarif,
                                      junit, xunit, checkstyle or rdjson
              --fail-on error|warning|note|never
                                      lowest severity that fails (default: warning)
              --select CODES          report only these codes or code prefixes:
                                      FL2,FL301 (file errors are always reported)
              --ignore CODES          don't report these codes
              --suppressed            include suppressed findings in SARIF (GitHub shows
                                      them as open alerts)
              --new-only REV          report only findings that are new or worse since
                                      this git revision: HEAD, origin/main
              --baseline FILE         accept the findings in this file (default:
                                      'baseline' in .faultline.yaml)
              --write-baseline FILE   record the findings of these inputs in a baseline
              --tighten-baseline      drop or tighten entries of the baseline, and
                                      accept nothing new
              --if-ours               skip files without a 'faultline' key, for hooks
                                      that pass every YAML file
              --no-settings           ignore .faultline.yaml
              --show-settings         show the effective settings and where they come
                                      from, then exit
              --topology FILE         a table or export of machine locations; overrides
                                      those in other exports
              --nodes NODES           for Kubernetes manifests: zones and nodes per
                                      zone, such as 3x4, or a file from 'kubectl get
                                      nodes -o json' (default: 3x3)
              --kubernetes            also check Kubernetes manifests, and build
                                      overlays if Kustomize is installed
              --kustomize             run Kustomize on the overlays, and check what it
                                      builds
          -t, --tolerance             show the failure tolerance of each service
              --record                record the results for 'faultline trend'
              --journal FILE          journal file (default: FAULTLINE_JOURNAL or the
                                      standard location)
              --rules-time TIME       CPU time limit for all custom rules of a file
                                      (default: 5s)
              --rules-memory MB       memory limit for all custom rules of a file
                                      (default: 256)
          -q, --quiet                 print only findings
          -h, --help                  show this help

        common options:
          -a, --after ACTIONS         apply these actions or this scenario first: "kill
                                      us-1 then heal us-1"
              --load PERCENT          peak utilization of machines that have no 'load'
                                      in the file, such as 60%
              --assume ID             don't simulate the worst case of a missing fact;
                                      an answer that depends on one prints its ID
              --budget TIME           time limit, such as 30s; prints the result so far
              --verbose               show every row and name, and more details
              --color auto|always|never
                                      auto: on a terminal, unless NO_COLOR is set
    - run: whatif -h
      exit: 0
      stdout: |
        examples:
          faultline whatif cluster.yaml kill us-1 then drain dc-b/rack-1 and kill feed-7
          faultline whatif cluster.yaml kill us-1 --against 'drain us-1'
          faultline whatif topics.txt brokers.txt drain broker-2 --fail-on outage

        usage: faultline whatif [OPTIONS] FILE... [ACTIONS...]

        Simulates ACTIONS, and prints the result, a table of the services, and recovery
        options for each problem. --verbose shows the result of each step. FILE can be
        '-' for standard input, or exports of a running cluster.

        The simulation starts from the failures that the exports or the file's scenario
        'as-found' record. To start with everything up, make 'heal' the first action. To
        start from another scenario, use --scenario.

        Actions: kill D..., drain D..., heal [D...], replace D..., cut A B, isolate A,
        join A [B], promote SERVICE[/SHARD] [on D], accept SERVICE[/SHARD], restore
        SERVICE[/SHARD], add SERVICE[/SHARD] D [ROLE], remove SERVICE[/SHARD] D, stop
        SERVICE[/SHARD] [D], repair, slow D... TIME [disk]. 'drain' is a clean shutdown:
        the last writes are saved, and no replica moves elsewhere. 'repair' lets time
        pass, so that systems replace lost replicas automatically. 'slow' adds latency
        to domains, or only to their disks: slow n1 200ms disk. Use 'and' for actions in
        the same step and 'then' to start the next step. Refer to a domain by name, by
        the end of its path (dc-b/rack-1) or by its full path (/us/us-1). Ranges expand
        as in files: kill 'n(1..3)'. Use the full path for names that start with '-' and
        for domains called 'and' or 'then'.

        options:
          -f, --format text|json      output format
          -s, --scenario SCENARIO     start with this scenario from the file
              --fail-on outage|loss|never
                                      with 'outage', exit with status 1 if a shard
                                      stops, pauses too long, or may lose data, as in a
                                      split brain. It also does if a doubt or a '#
                                      planned:' step could hide that. Too long means
                                      more than its 'rto', or 10s or more if it has
                                      none. With 'loss', do so only if data may be lost
                                      (default: never)
              --against ACTIONS       compare with the state after these actions or this
                                      scenario
              --topology FILE         a table or export of machine locations; overrides
                                      those in other exports
              --nodes NODES           for Kubernetes manifests: zones and nodes per
                                      zone, such as 3x4, or a file from 'kubectl get
                                      nodes -o json' (default: 3x3)
              --steps                 with JSON: include the state after each step
          -h, --help                  show this help

        common options:
          -a, --after ACTIONS         apply these actions or this scenario first: "kill
                                      us-1 then heal us-1"
              --load PERCENT          peak utilization of machines that have no 'load'
                                      in the file, such as 60%
              --assume ID             don't simulate the worst case of a missing fact;
                                      an answer that depends on one prints its ID
              --verbose               show every row and name, and more details
              --color auto|always|never
                                      auto: on a terminal, unless NO_COLOR is set
    - run: help worst
      exit: 0
      stdout: |
        examples:
          faultline worst cluster.yaml
          faultline worst cluster.yaml --failures 2 --level rack

        usage: faultline worst [OPTIONS] FILE...

        Ranks failures by the shards that have no copy left, then by those that stop,
        and then by those that lose writes. JSON and CSV have a list for each of writes,
        reads and data. With --failures N, it ranks combinations of N domains of one
        level that fail at the same time. For three or more, it doesn't try every
        combination: it adds domains to the worst smaller ones, and says so if it may
        have missed a worse one. FILE can be '-' for standard input.

        Text output also lists failures that affect only some clients, and the longest
        pauses. For single failures, it also names the services that can't write because
        a dependency stops or fails over.

        For each level in 'survive', it also reports the failure that puts the most
        leaders on one machine, or the most load if loads are known.

        With --slow, ranks domains by the effect of slowing them down instead.

        options:
          -f, --format text|json|csv  output format
          -l, --level LEVEL           level of the failing domains, or 'shared'
                                      (default: all levels)
              --failures N            number of simultaneous failures, 1 to 8 (default:
                                      1)
          -t, --top N                 how many of the worst failures to list for each of
                                      writes, reads and data (default: 10; --verbose:
                                      100)
              --slow TIME             rank domains by the shards they slow down with
                                      this much added latency, such as 200ms or '200ms
                                      disk' (default level: the lowest)
              --topology FILE         a table or export of machine locations; overrides
                                      those in other exports
          -h, --help                  show this help

        common options:
          -a, --after ACTIONS         apply these actions or this scenario first: "kill
                                      us-1 then heal us-1"
              --load PERCENT          peak utilization of machines that have no 'load'
                                      in the file, such as 60%
              --assume ID             don't simulate the worst case of a missing fact;
                                      an answer that depends on one prints its ID
              --budget TIME           time limit, such as 30s; prints the result so far
              --verbose               show every row and name, and more details
              --color auto|always|never
                                      auto: on a terminal, unless NO_COLOR is set
    - run: help cuts
      exit: 0
      stdout: |
        examples:
          faultline cuts cluster.yaml --failures 1
          faultline cuts cluster.yaml --service db --target data

        usage: faultline cuts [OPTIONS] FILE...

        Lists minimal cut sets. Such a set of domains breaks a service or shard if all
        of them fail together, but not if only some of them do. The domains can be at
        any level. --failures limits the size of the sets, so '--failures 1' lists the
        single points of failure. Text merges the shards of a service and lists the
        smallest sets first; JSON lists every shard. FILE can be '-' for standard input.

        JSON lists at most 10,000 sets per shard; 'listed' shows whether there are more,
        and 'counts' gives the total. CSV lists all of them.

        options:
          -f, --format text|json|csv  output format
          -s, --service SERVICE       only this service
              --shard SHARD           only shards with this name
          -t, --target writes|reads|data
                                      what must break (default: writes; with --failures
                                      1, text and CSV cover all three)
          -l, --levels LEVELS         levels of the failing domains, such as
                                      az,node,shared (default: all)
              --failures N            maximum number of simultaneous failures, 1 to 8
                                      (default: 3)
          -c, --count                 print only the number of sets by level
              --topology FILE         a table or export of machine locations; overrides
                                      those in other exports
          -h, --help                  show this help

        common options:
          -a, --after ACTIONS         apply these actions or this scenario first: "kill
                                      us-1 then heal us-1"
              --assume ID             don't simulate the worst case of a missing fact;
                                      an answer that depends on one prints its ID
              --budget TIME           time limit, such as 30s; prints the result so far
              --verbose               show every row and name, and more details
              --color auto|always|never
                                      auto: on a terminal, unless NO_COLOR is set
    - run: help render
      exit: 0
      stdout: |
        examples:
          faultline render cluster.yaml kill us-1 --format svg > outage.svg

        usage: faultline render [OPTIONS] [FILE... [ACTIONS...]]

        Prints the explorer's screen after the given actions and keys. FILE can be '-';
        without it, the explorer's demo is shown. The screen starts from the failures
        that the exports or the file's scenario 'as-found' record. To start with
        everything up, make 'heal' the first action. The output is deterministic. Keys
        can edit the placement and show the patch, but no file is written.

        Formats: text; cells (text with the meaning of each cell); svg (an image);
        animation (an animated SVG with one frame per step and key); cast (for
        asciinema).

        Actions: kill D..., drain D..., heal [D...], replace D..., cut A B, isolate A,
        join A [B], promote SERVICE[/SHARD] [on D], accept SERVICE[/SHARD], restore
        SERVICE[/SHARD], add SERVICE[/SHARD] D [ROLE], remove SERVICE[/SHARD] D, stop
        SERVICE[/SHARD] [D], repair, slow D... TIME [disk]. 'drain' is a clean shutdown:
        the last writes are saved, and no replica moves elsewhere. 'repair' lets time
        pass, so that systems replace lost replicas automatically. 'slow' adds latency
        to domains, or only to their disks: slow n1 200ms disk. Use 'and' for actions in
        the same step and 'then' to start the next step. Refer to a domain by name, by
        the end of its path (dc-b/rack-1) or by its full path (/us/us-1). Ranges expand
        as in files: kill 'n(1..3)'. Use the full path for names that start with '-' and
        for domains called 'and' or 'then'.

        options:
              --size WxH              screen size in columns and rows (default: 80x24)
          -p, --panel PANEL           panel to show instead of the explorer's first one.
                                      The choices are: why, timeline, map, services,
                                      matrix, lesson, stage, replicas or shards
          -k, --keys KEYS             keys to press before printing: 'jjK', '<Down>',
                                      '<C-r>', '<lt>'
          -f, --format text|cells|svg|animation|cast
                                      output format
              --theme dark|light      color theme of images
              --ascii                 ASCII only
          -s, --scenario SCENARIO     start with this scenario from the file
              --topology FILE         a table or export of machine locations; overrides
                                      those in other exports
              --nodes NODES           for Kubernetes manifests: zones and nodes per
                                      zone, such as 3x4, or a file from 'kubectl get
                                      nodes -o json' (default: 3x3)
          -h, --help                  show this help

        common options:
          -a, --after ACTIONS         apply these actions or this scenario first: "kill
                                      us-1 then heal us-1"
              --load PERCENT          peak utilization of machines that have no 'load'
                                      in the file, such as 60%
              --assume ID             don't simulate the worst case of a missing fact;
                                      an answer that depends on one prints its ID
              --color auto|always|never
                                      auto: on a terminal, unless NO_COLOR is set
    - run: help explain
      exit: 0
      stdout: |
        examples:
          faultline explain FL202
          faultline explain anti-affinity
          faultline explain cluster.yaml --commands > ask.sh
          sh ask.sh > settings.txt && faultline check cluster.yaml settings.txt

        usage: faultline explain [OPTIONS] CODE|FILE...

        Explains what a code means, with an example and a fix. For a FILE, prints its
        description, the annotated steps of its scenarios, and the assumptions behind
        its answers.

        --commands prints a script that reads the assumed settings from the real
        cluster. Run it, and pass its output to 'check', which warns about each
        difference.

        options:
              --commands              print only a script that reads the assumed
                                      settings from the real cluster
              --format text           output format
              --topology FILE         a table or export of machine locations; overrides
                                      those in other exports
          -h, --help                  show this help

        common options:
              --assume ID             don't simulate the worst case of a missing fact;
                                      an answer that depends on one prints its ID
              --color auto|always|never
                                      auto: on a terminal, unless NO_COLOR is set
    - run: help rules
      exit: 0
      stdout: |
        examples:
          faultline rules

        usage: faultline rules [OPTIONS]

        Lists every finding code with its default severity.

        options:
          -f, --format text|json      output format
          -h, --help                  show this help
    - run: help systems
      exit: 0
      stdout: |
        examples:
          faultline systems
          faultline systems postgres

        usage: faultline systems [OPTIONS] [SYSTEM]...

        Lists the replication systems that a file can name, patterns first, or prints
        how one replicates and which keys to set. A pipe or a file also gets its
        definition, which a file's own 'systems' can copy, and how it compared with real
        clusters. A system is lab-tested if it was compared, and docs-only otherwise.
        For a word such as postgres or redis, lists the systems to choose from.

        options:
              --format text           output format
          -h, --help                  show this help
    - run: help keys
      exit: 0
      stdout: |
        examples:
          faultline keys

        usage: faultline keys [OPTIONS]

        Lists the keys of the explorer and what they do. To change the theme, colors or
        keys, edit $XDG_CONFIG_HOME/faultline/config.yaml (by default under ~/.config).
        Use the names from the list. An empty list removes a command's keys:

          theme: high-contrast          # auto, dark, light, mono
          colors: {at-risk: 214 bold}
          keys: {matrix: V, undo: [u, U], search: []}

        options:
              --check                 check config.yaml for errors and key conflicts
              --format text           output format
          -h, --help                  show this help
    - run: help help
      exit: 0
      stdout: |
        examples:
          faultline help can
          faultline help --all

        usage: faultline help [OPTIONS] [COMMAND]

        Shows help for a command, or the list of commands.

        options:
              --all                   list every command
          -h, --help                  show this help

- name: cli-hostile-words
  why: nothing that a word says reaches the terminal as it stands
  steps:
    - run: ["\u001b]52;c;aGk=\u0007"]
      exit: 2
      stderr: |
        faultline: there is no command or file '\x1b]52;c;aGk=\x07'
        try 'faultline --help'
    - run:
        - check
        - "no\u001b[31m\n::error::such.yaml"
      exit: 3
      stderr: |
        faultline: cannot read 'no\x1b[31m\x0a::error::such.yaml': No such file or directory
    - run: [check, "--\u001b[2Jformat"]
      exit: 2
      stderr: |
        faultline check: unknown option '--\x1b[2Jformat'
        try 'faultline check --help'
    - run: [check, --format, "\u202ejson"]
      exit: 2
      stderr: |
        faultline check: option '--format' is text, json, gcc, github, gitlab, sarif, junit, xunit, checkstyle or rdjson, not '<U+202E>json'; did you mean 'json'?
        try 'faultline check --help'
    - run: [whatif, ../one-group/input.yaml, kill, "a\r​b"]
      exit: 2
      stderr: |
        faultline whatif: no domain is named 'a\x0d<U+200B>b'; the topology has 'a', 'b', 'c', 'n1', 'n2', 'n3'
    - shell: exec "$FAULTLINE" whatif ../one-group/input.yaml --scenario $'\x9b31m'
      exit: 2
      stderr: |
        faultline whatif: unknown scenario '\x9b31m'; the file defines none
    - run: [explain, "\u001b[1m"]
      exit: 2
      stderr: |
        faultline explain: '\x1b[1m' is neither a code nor a file; run 'faultline rules' to list the codes
    - run:
        - systems
        - "\n::add-mask::x"
      exit: 2
      stderr: |
        faultline systems: unknown system '\x0a::add-mask::x'; run 'faultline systems' to list them
    - run: [help, "\u001b[1m"]
      exit: 2
      stderr: |
        faultline: there is no command '\x1b[1m'
        try 'faultline --help'
    - run: [render, --size, "\u001b[1m"]
      exit: 2
      stderr: |
        faultline render: a size is columns x rows, each from 1 to 1000, like 80x24; not '\x1b[1m'
        try 'faultline render --help'
    - run: [render, --keys, "<\u001b[1m>"]
      exit: 2
      stderr: |
        faultline render: '<\x1b[1m>' contains an unknown key name; run 'faultline keys' to list them

- name: cli-missing-argument
  steps:
    - run: check --format
      exit: 2
      stderr: |
        faultline check: option '--format' needs text, json, gcc, github, gitlab, sarif, junit, xunit, checkstyle or rdjson after it
        try 'faultline check --help'
    - run: check --fail-on
      exit: 2
      stderr: |
        faultline check: option '--fail-on' needs error, warning, note or never after it
        try 'faultline check --help'
    - run: whatif ../shop/input.yaml --scenario
      exit: 2
      stderr: |
        faultline whatif: option '--scenario' needs SCENARIO after it
        try 'faultline whatif --help'
    - run: check --quiet=yes ../shop/input.yaml
      exit: 2
      stderr: |
        faultline check: option '--quiet' takes no argument
        try 'faultline check --help'

- name: cli-nothing-named
  steps:
    - run: check
      exit: 2
      stderr: |
        faultline check: no input files; name files or directories, or '-' for standard input
        try 'faultline check --help'
    - run: whatif
      exit: 2
      stderr: |
        faultline whatif: no input file; name one, or use '-' for standard input
        try 'faultline whatif --help'
    - run: explain
      exit: 2
      stderr: |
        faultline explain: missing code or file; run 'faultline rules' to list the codes
        try 'faultline explain --help'
    - run: rules FL201
      exit: 2
      stderr: |
        faultline rules: rules takes no arguments; use 'faultline explain FL201' for one code
        try 'faultline rules --help'
    - run: keys now
      exit: 2
      stderr: |
        faultline keys: keys takes no arguments
        try 'faultline keys --help'

- name: cli-options-anywhere
  why: before, behind and between words, and words that look like options after --
  steps:
    - run: check --quiet ../shop/input.yaml
      exit: 1
      stdout: |
        ../shop/input.yaml:32:15: error[FL201] 'carts-0' stops if eu-1 fails
        ../shop/input.yaml:32:15: error[FL202] 'carts-0' may lose all data if eu-1 fails
           |
        32 |     survive: [az]
           |               ^~
           = why: it has all its replicas there
           = fix: move carts-0 from n2 to n5
           = and: move carts-0 from n3 to n6
    - run: check ../shop/input.yaml --quiet
      exit: 1
      stdout: |
        ../shop/input.yaml:32:15: error[FL201] 'carts-0' stops if eu-1 fails
        ../shop/input.yaml:32:15: error[FL202] 'carts-0' may lose all data if eu-1 fails
           |
        32 |     survive: [az]
           |               ^~
           = why: it has all its replicas there
           = fix: move carts-0 from n2 to n5
           = and: move carts-0 from n3 to n6
    - run: whatif --format json ../one-group/input.yaml kill --steps a
      exit: 0
      stdout: |
        {"faultline": 1, "file": "../one-group/input.yaml", "steps": [
          {"actions": "kill a", "unchanged": [], "changed": {"stopped": 0, "back": 0, "lost": 0, "found": 0, "newest": 0, "leaders": 1}, "killed": ["/a"], "drained": [], "cuts": [], "services": [
            {"name": "s", "status": "at-risk", "groups": 1, "writes": {"yes": 1, "partial": 0, "no": 0}, "reads": {"yes": 1, "partial": 0, "stale": 0, "no": 0}, "data": {"safe": 1, "tail": 0, "stale": 0, "backup": 0, "lost": 0}, "permanent_loss": false, "rpo_s": 0, "rto_s": 11}], "leaders": {"to": [], "votes": 1, "machines": [
             {"domain": "/b/n2", "before": 0, "now": 0.5},
             {"domain": "/c/n3", "before": 0, "now": 0.5}]}, "groups": [
            {"service": "s", "name": "g", "replicas": 3, "live": 2, "leader": "/b/n2", "status": "at-risk", "writes": "yes", "reads": "yes", "data": "safe", "fallback": false, "unclean": false, "split_brain": false, "permanent_loss": false, "rpo_s": 0, "rto_s": 11, "why": "2 of 3 replicas are up; losing one more can cause an outage"}]}], "killed": ["/a"], "drained": [], "cuts": [], "services": [
          {"name": "s", "status": "at-risk", "groups": 1, "writes": {"yes": 1, "partial": 0, "no": 0}, "reads": {"yes": 1, "partial": 0, "stale": 0, "no": 0}, "data": {"safe": 1, "tail": 0, "stale": 0, "backup": 0, "lost": 0}, "permanent_loss": false, "rpo_s": 0, "rto_s": 11}], "leaders": {"to": [], "votes": 1, "machines": [
           {"domain": "/b/n2", "before": 0, "now": 0.5},
           {"domain": "/c/n3", "before": 0, "now": 0.5}]}, "groups": [
          {"service": "s", "name": "g", "replicas": 3, "live": 2, "leader": "/b/n2", "status": "at-risk", "writes": "yes", "reads": "yes", "data": "safe", "fallback": false, "unclean": false, "split_brain": false, "permanent_loss": false, "rpo_s": 0, "rto_s": 11, "why": "2 of 3 replicas are up; losing one more can cause an outage"}]}
    - run: check --quiet -- ../shop/input.yaml
      exit: 1
      stdout: |
        ../shop/input.yaml:32:15: error[FL201] 'carts-0' stops if eu-1 fails
        ../shop/input.yaml:32:15: error[FL202] 'carts-0' may lose all data if eu-1 fails
           |
        32 |     survive: [az]
           |               ^~
           = why: it has all its replicas there
           = fix: move carts-0 from n2 to n5
           = and: move carts-0 from n3 to n6
    - run: check -q -- --quiet
      exit: 3
      stderr: |
        faultline: cannot read '--quiet': No such file or directory; options go before '--'

- name: cli-options-posixly-correct
  env: {POSIXLY_CORRECT: '1'}
  run: check ../shop/input.yaml --quiet
  exit: 1
  stdout: |
    ../shop/input.yaml:32:15: error[FL201] 'carts-0' stops if eu-1 fails
    ../shop/input.yaml:32:15: error[FL202] 'carts-0' may lose all data if eu-1 fails
       |
    32 |     survive: [az]
       |               ^~
       = why: it has all its replicas there
       = fix: move carts-0 from n2 to n5
       = and: move carts-0 from n3 to n6

- name: cli-other-words
  why: what other programs call a command, and actions
  files:
    args: ''
  steps:
    - run: validate
      exit: 2
      stderr: |
        faultline: there is no command 'validate'; run: faultline check FILE
    - run: lint cluster.yaml
      exit: 2
      stderr: |
        faultline: there is no command 'lint'; run: faultline check FILE
    - run: plan
      exit: 2
      stderr: |
        faultline: there is no command 'plan'; run: faultline batches FILE
    - run: simulate args
      exit: 2
      stderr: |
        faultline: there is no command 'simulate'; run: faultline whatif args ACTIONS...
    - run: status
      exit: 2
      stderr: |
        faultline: there is no command 'status'; run: faultline check FILE
    - run: show
      exit: 2
      stderr: |
        faultline: there is no command 'show'; run: faultline FILE
    - run: fix
      exit: 2
      stderr: |
        faultline: there is no command 'fix'; run: faultline suggest FILE
    - run: kill b1 b2
      exit: 2
      stderr: |
        faultline: 'kill' is an action; run: faultline whatif FILE kill b1 b2; or ask whether that is safe now: faultline can FILE kill b1 b2
    - run: drain args "b 1"
      exit: 2
      stderr: |
        faultline: 'drain' is an action; run: faultline whatif args drain b\ 1; or ask whether that is safe now: faultline can args drain b\ 1

- name: cli-two-dashes
  steps:
    # a hook adds two dashes to a command that has them already
    - run: check --quiet -- -- ../../../topologies/raft-three-azs.yaml
      exit: 0
      stdout: ''
    - run: diff --fail-on any -- -- ../../../topologies/raft-three-azs.yaml ../../../topologies/raft-three-azs.yaml
      exit: 0
      stdout: |
        ../../../topologies/raft-three-azs.yaml has no relevant differences from ../../../topologies/raft-three-azs.yaml
    # what is behind them is a file
    - run: check --quiet -- -- --
      exit: 3
      stderr: |
        faultline: cannot read '--': No such file or directory; options go before '--'
    - run: check --quiet -- -- -q
      exit: 3
      stderr: |
        faultline: cannot read '-q': No such file or directory
    - run: check --quiet -- ../../../topologies/raft-three-azs.yaml --
      exit: 3
      stderr: |
        faultline: cannot read '--': No such file or directory; options go before '--'

- name: cli-unknown-command
  files:
    placements/input.yaml: |
      faultline: 1
      levels: [dc, node]
      topology: {a: [n1], b: [n2], c: [n3]}
      services:
        s:
          system: raft
          lag: 1500ms
          detect: 9s
          elect: 2s
          groups:
            g: [n1, n2, n3]
  steps:
    - run: chek
      exit: 2
      stderr: |
        faultline: there is no command or file 'chek'; did you mean 'check'?
        try 'faultline --help'
    - run: frobnicate
      exit: 2
      stderr: |
        faultline: there is no command or file 'frobnicate'
        try 'faultline --help'
    - run: help chek
      exit: 2
      stderr: |
        faultline: there is no command 'chek'; did you mean 'check'?
        try 'faultline --help'
    - run: help check whatif
      exit: 2
      stderr: |
        faultline help: help takes only one command
        try 'faultline help --help'
    - run: drain a
      exit: 2
      stderr: |
        faultline: 'drain' is an action; run: faultline whatif FILE drain a; or ask whether that is safe now: faultline can FILE drain a
    # a directory, with and without a slash
    - run: placements
      exit: 2
      stderr: |
        faultline: 'placements' is a directory; to check the files in it, run: faultline check placements
    - run: placements/
      exit: 2
      stderr: |
        faultline: 'placements/' is a directory; to check the files in it, run: faultline check placements/
    - run: check placements
      exit: 0
      stdout: |
        placements/input.yaml: no requirements are set. No single failure stops a service.
          = next: add 'survive: [dc]' to each service that must outlive the failure of one datacenter

        passed: no requirements are set
    - run: "''"
      exit: 2
      stderr: |
        faultline: there is no command or file ''
        try 'faultline --help'

- name: cli-unknown-option
  needs: [explorer]
  steps:
    - run: check --formt json ../shop/input.yaml
      exit: 2
      stderr: |
        faultline check: unknown option '--formt'; did you mean '--format'?
        try 'faultline check --help'
    - run: check --xyzzyplugh ../shop/input.yaml
      exit: 2
      stderr: |
        faultline check: unknown option '--xyzzyplugh'
        try 'faultline check --help'
    - run: check -x ../shop/input.yaml
      exit: 2
      stderr: |
        faultline check: unknown option '-x'
        try 'faultline check --help'
    - run: --them dark
      exit: 2
      stderr: |
        faultline: the explorer needs a terminal; without one, use: faultline check FILE
    - run: whatif ../shop/input.yaml kill -x
      exit: 2
      stderr: |
        faultline whatif: unknown option '-x'
        try 'faultline whatif --help'
    - run: rules --fail-on never
      exit: 2
      stderr: |
        faultline rules: unknown option '--fail-on'
        try 'faultline rules --help'
    - run: check --json ../shop/input.yaml
      exit: 2
      stderr: |
        faultline check: unknown option '--json'; did you mean '--format json'?
        try 'faultline check --help'
    - run: worst --f json
      exit: 2
      stderr: |
        faultline worst: option '--f' is ambiguous; did you mean '--format' or '--failures'?
        try 'faultline worst --help'
    - run: worst --ver
      exit: 2
      stderr: |
        faultline worst: option '--ver' is ambiguous; did you mean '--verbose' or '--version'?
        try 'faultline worst --help'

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

- name: drain-typed-as-a-command
  why: >-
    The verbs that people know from the explorer lead nowhere when they are typed as commands. The message must name the
    command that takes them.
  yaml: |
    faultline: 1
    levels: [node]
    topology: [a, b, c]
    services:
      kv: {replicas: [a, b, c]}
  run: drain a
  text: [whatif]
