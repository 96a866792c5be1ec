- name: render-pictures
  files:
    input.yaml: |
      faultline: 1
      title: "a\e[31m <b>&\u202E"
      levels: [地域, 機械]
      topology: {東京: [一, 二], 大阪: [三]}
      services:
        注文:
          survive: [地域]
          groups: {群: [一, 二, 三]}
  steps:
    - run: render input.yaml kill 東京 --size 40x12 --format svg --theme light
      exit: 0
      stdout: |
        <svg xmlns="http://www.w3.org/2000/svg" width="378" height="234" viewBox="0 0 378 234" role="img">
        <title>a\x1b&#91;31m &lt;b&gt;&amp;&lt;U+202E&gt;</title>
        <rect width="378" height="234" rx="6" fill="#fbfaf7"/>
        <style>text{white-space:pre}</style>
        <g transform="translate(9 9)" fill="#24262b" xml:space="preserve" font-family="DejaVu Sans Mono, Menlo, Consolas, monospace" font-size="15">
        <rect x="306" y="0" width="45" height="18" fill="#005faf"/>
        <text x="9" y="13" textLength="198" font-weight="bold">a\x1b&#91;31m &lt;b&gt;&amp;&lt;U+202E&gt;</text>
        <text x="315" y="13" textLength="27" fill="#ffffff" font-weight="bold">Map</text>
        <rect x="9" y="18" width="72" height="18" fill="#af0000"/>
        <text x="18" y="31" textLength="54" fill="#ffffff">OUTAGE</text>
        <text x="99" y="31" font-weight="bold">注</text>
        <text x="117" y="31" font-weight="bold">文</text>
        <text x="144" y="31" textLength="54" font-weight="bold">stops.</text>
        <text x="216" y="31">東</text>
        <text x="234" y="31">京</text>
        <text x="261" y="31" textLength="63">failed.</text>
        <rect x="9" y="36" width="18" height="18" fill="#d70000"/>
        <rect x="27" y="36" width="54" height="18" fill="#005faf"/>
        <rect x="81" y="36" width="99" height="18" fill="#d70000"/>
        <text x="36" y="49" fill="#ffffff" font-weight="bold">東</text>
        <text x="54" y="49" fill="#ffffff" font-weight="bold">京</text>
        <text x="90" y="49" textLength="36" fill="#ffffff" font-weight="bold">DEAD</text>
        <path d="M184.5 54Q184.5 45.5 189 45.5M189 45.5h9" fill="none" stroke="#8700af"/>
        <text x="207" y="49" font-weight="bold">大</text>
        <text x="225" y="49" font-weight="bold">阪</text>
        <path d="M346.5 54Q346.5 45.5 342 45.5M252 45.5h90" fill="none" stroke="#8700af"/>
        <rect x="9" y="54" width="171" height="18" fill="#ffd7d7"/>
        <text x="27" y="67" fill="#870000">一</text>
        <text x="63" y="67" fill="#870000">二</text>
        <path d="M184.5 54V72" fill="none" stroke="#8700af"/>
        <text x="198" y="67" fill="#8700af" font-weight="bold">三</text>
        <text x="216" y="67" fill="#8700af" font-weight="bold">!</text>
        <path d="M346.5 54V72" fill="none" stroke="#8700af"/>
        <rect x="9" y="72" width="171" height="18" fill="#ffd7d7"/>
        <path d="M184.5 72Q184.5 81.5 189 81.5M346.5 72Q346.5 81.5 342 81.5M189 81.5h9M333 81.5h9" fill="none" stroke="#8700af"/>
        <text x="207" y="85" textLength="117" fill="#8700af" font-weight="bold">data offline?</text>
        <text x="9" y="157" textLength="18" fill="#005faf" font-weight="bold">If</text>
        <text x="36" y="157" fill="#005faf" font-weight="bold">東</text>
        <text x="54" y="157" fill="#005faf" font-weight="bold">京</text>
        <text x="81" y="157" textLength="90" fill="#005faf" font-weight="bold">comes back</text>
        <text x="9" y="175" font-weight="bold">注</text>
        <text x="27" y="175" font-weight="bold">文</text>
        <text x="63" y="175" textLength="90" fill="#005f5f">runs again</text>
        <path d="M9 189.5h9" fill="none" stroke="#8a8a8a"/>
        <text x="27" y="193" textLength="45">start</text>
        <text x="81" y="193" fill="#626262">›</text>
        <text x="99" y="193" textLength="36" font-weight="bold">kill</text>
        <text x="144" y="193" font-weight="bold">東</text>
        <text x="162" y="193" font-weight="bold">京</text>
        <path d="M189 189.5h162" fill="none" stroke="#8a8a8a"/>
        <text x="9" y="211" fill="#005faf" font-weight="bold">K</text>
        <text x="27" y="211" textLength="36" fill="#626262">heal</text>
        <text x="72" y="211" fill="#626262">東</text>
        <text x="90" y="211" fill="#626262">京</text>
        <text x="135" y="211" fill="#005faf" font-weight="bold">u</text>
        <text x="153" y="211" textLength="36" fill="#626262">undo</text>
        <text x="216" y="211" fill="#005faf" font-weight="bold">S</text>
        <text x="234" y="211" textLength="27" fill="#626262">fix</text>
        <text x="288" y="211" fill="#005faf" font-weight="bold">?</text>
        <text x="306" y="211" textLength="36" fill="#626262">help</text>
        </g>
        </svg>
    - run: render input.yaml --size 40x12 --format cast --keys jK
      exit: 0
      stdout: |
        {"version": 2, "width": 40, "height": 12, "duration": 10.2, "title": "a\\x1b[31m <b>&<U+202E>", "theme": {"fg": "#d8dce4", "bg": "#16181d", "palette": "#000000:#cd0000:#00cd00:#cdcd00:#1e90ff:#cd00cd:#00cdcd:#e5e5e5"}}
        [0, "o", "\u001b[?25l\u001b[2J\u001b[1;1H\u001b[0m \u001b[0;1ma\\x1b[31m <b>&<U+202E>\u001b[0m           \u001b[0;1;38;5;16;48;5;117m Map \u001b[0m\u001b[K\u001b[2;1H\u001b[0m \u001b[0;38;5;16;48;5;79m ALL SERVICES UP \u001b[0;38;5;221m  1 requirement is m…\u001b[0m\u001b[K\u001b[3;1H\u001b[0m \u001b[0;38;5;210m┏━\u001b[0;1;38;5;16;48;5;117m 東京 \u001b[0;38;5;210m━━━━━━━━━━┓\u001b[0;38;5;242m╭─\u001b[0;1m 大阪 \u001b[0;38;5;242m──────────╮\u001b[0m\u001b[K\u001b[4;1H\u001b[0m \u001b[0;38;5;210m┃\u001b[0m 一  二          \u001b[0;38;5;210m┃\u001b[0;38;5;242m│\u001b[0m 三              \u001b[0;38;5;242m│\u001b[0m\u001b[K\u001b[5;1H\u001b[0m \u001b[0;38;5;210m┗━━ would stop 1 ━┛\u001b[0;38;5;242m╰─────\u001b[0;38;5;246m no outage \u001b[0;38;5;242m─╯\u001b[0m\u001b[K\u001b[6;1H\u001b[0m\u001b[0m\u001b[K\u001b[7;1H\u001b[0m\u001b[0m\u001b[K\u001b[8;1H\u001b[0m\u001b[0m\u001b[K\u001b[9;1H\u001b[0m \u001b[0;1;38;5;117mIf 東京 fails\u001b[0m\u001b[K\u001b[10;1H\u001b[0m \u001b[0;1m注文\u001b[0m  \u001b[0;38;5;210mdown, may lose writes\u001b[0m\u001b[K\u001b[11;1H\u001b[0m \u001b[0;38;5;242m─\u001b[0m \u001b[0;38;5;246mNothing real is touched.\u001b[0m \u001b[0;38;5;242m───────────\u001b[0m\u001b[K\u001b[12;1H\u001b[0m \u001b[0;1;38;5;117mK\u001b[0;38;5;246m kill 東京\u001b[0m   \u001b[0;1;38;5;117mS\u001b[0;38;5;246m fix\u001b[0m   \u001b[0;1;38;5;117mw\u001b[0;38;5;246m worst\u001b[0m   \u001b[0;1;38;5;117m?\u001b[0;38;5;246m help\u001b[0m\u001b[K"]
        [3.5, "o", "\u001b[3;1H\u001b[0m \u001b[0;38;5;210m╭─\u001b[0;1m 東京 \u001b[0;38;5;210m──────────╮\u001b[0;38;5;242m╭─\u001b[0;1m 大阪 \u001b[0;38;5;242m──────────╮\u001b[0m\u001b[K\u001b[4;1H\u001b[0m \u001b[0;38;5;210m│\u001b[0m \u001b[0;1;38;5;16;48;5;117m一\u001b[0m  二          \u001b[0;38;5;210m│\u001b[0;38;5;242m│\u001b[0m 三              \u001b[0;38;5;242m│\u001b[0m\u001b[K\u001b[5;1H\u001b[0m \u001b[0;38;5;210m╰── would stop 1 ─╯\u001b[0;38;5;242m╰─────\u001b[0;38;5;246m no outage \u001b[0;38;5;242m─╯\u001b[0m\u001b[K\u001b[9;1H\u001b[0m \u001b[0;1;38;5;117mIf 一 fails\u001b[0m\u001b[K\u001b[10;1H\u001b[0m \u001b[0;1m注文\u001b[0m  \u001b[0;38;5;246mno spare, pauses 2 s\u001b[0m\u001b[K\u001b[12;1H\u001b[0m \u001b[0;1;38;5;117mK\u001b[0;38;5;246m kill 一\u001b[0m   \u001b[0;1;38;5;117mS\u001b[0;38;5;246m fix\u001b[0m   \u001b[0;1;38;5;117mw\u001b[0;38;5;246m worst\u001b[0m   \u001b[0;1;38;5;117m?\u001b[0;38;5;246m help\u001b[0m\u001b[K"]
        [4.2, "m", "kill 一"]
        [4.2, "o", "\u001b[2;1H\u001b[0m \u001b[0;38;5;16;48;5;221m NO SPARE \u001b[0;1m  注文 has no spare.\u001b[0m\u001b[K\u001b[3;1H\u001b[0m \u001b[0;38;5;210m╭─\u001b[0;1m 東京 \u001b[0;38;5;210m──────────╮╭─\u001b[0;1m 大阪 \u001b[0;38;5;210m──────────╮\u001b[0m\u001b[K\u001b[4;1H\u001b[0m \u001b[0;38;5;210m│\u001b[0m \u001b[0;1;38;5;16;48;5;117m一\u001b[0;1;38;5;231;48;5;160m DEAD\u001b[0m \u001b[0;38;5;210m二!\u001b[0m     \u001b[0;38;5;210m││\u001b[0m \u001b[0;38;5;210m三!\u001b[0m             \u001b[0;38;5;210m│\u001b[0m\u001b[K\u001b[5;1H\u001b[0m \u001b[0;38;5;210m╰── would stop 1 ─╯╰── would stop 1 ─╯\u001b[0m\u001b[K\u001b[9;1H\u001b[0m \u001b[0;1;38;5;117mIf 一 comes back\u001b[0m\u001b[K\u001b[10;1H\u001b[0m \u001b[0;1m注文\u001b[0m  \u001b[0;38;5;246mrunning\u001b[0m\u001b[K\u001b[11;1H\u001b[0m \u001b[0;1m一 killed: no outage\u001b[0m\u001b[K\u001b[12;1H\u001b[0m \u001b[0;1;38;5;117mK\u001b[0;38;5;246m heal 一\u001b[0m   \u001b[0;1;38;5;117mu\u001b[0;38;5;246m undo\u001b[0m   \u001b[0;1;38;5;117mS\u001b[0;38;5;246m fix\u001b[0m   \u001b[0;1;38;5;117m?\u001b[0;38;5;246m help\u001b[0m\u001b[K"]
        [10.2, "o", "\u001b[0m"]
    - run: render input.yaml 'kill 一 then heal' --size 40x12 --format animation --color never --ascii
      exit: 0
      stdout: |
        <svg xmlns="http://www.w3.org/2000/svg" width="378" height="234" viewBox="0 0 378 234" role="img">
        <title>a\x1b&#91;31m &lt;b&gt;&amp;&lt;U+202E&gt;</title>
        <rect width="378" height="234" rx="6" fill="#16181d"/>
        <style>text{white-space:pre}</style>
        <g transform="translate(9 9)" fill="#d8dce4" xml:space="preserve" font-family="DejaVu Sans Mono, Menlo, Consolas, monospace" font-size="15">
        <g display="none">
        <animate attributeName="display" calcMode="discrete" values="none;inline;none" keyTimes="0;0.0000;0.2692" dur="13000ms" repeatCount="indefinite"/>
        <rect x="306" y="0" width="45" height="18" fill="#d8dce4"/>
        <text x="9" y="13" textLength="198" font-weight="bold">a\x1b&#91;31m &lt;b&gt;&amp;&lt;U+202E&gt;</text>
        <text x="315" y="13" textLength="27" fill="#16181d">Map</text>
        <text x="18" y="31" textLength="135" font-weight="bold">ALL SERVICES UP</text>
        <text x="180" y="31" textLength="171">1 requirement is ..</text>
        <rect x="27" y="36" width="54" height="18" fill="#d8dce4"/>
        <text x="9" y="49" textLength="18" font-weight="bold">+-</text>
        <text x="27" y="49" textLength="54" fill="#16181d">&gt;????&lt;</text>
        <text x="81" y="49" textLength="99" font-weight="bold">----------+</text>
        <text x="180" y="49" textLength="18">+-</text>
        <text x="207" y="49" textLength="36" font-weight="bold">????</text>
        <text x="252" y="49" textLength="99">----------+</text>
        <text x="9" y="67" font-weight="bold">|</text>
        <text x="27" y="67" textLength="54">??  ??</text>
        <text x="171" y="67" font-weight="bold">|</text>
        <text x="180" y="67" textLength="171">| ??              |</text>
        <text x="9" y="85" textLength="171" font-weight="bold">+-- would stop 1 -+</text>
        <text x="180" y="85" textLength="171">+----- no outage -+</text>
        <text x="9" y="157" textLength="117" font-weight="bold">If ???? fails</text>
        <text x="9" y="175" textLength="36" font-weight="bold">????</text>
        <text x="63" y="175" textLength="189" font-weight="bold">down, may lose writes</text>
        <text x="9" y="193" textLength="342">- Nothing real is touched. -----------</text>
        <text x="9" y="211" font-weight="bold">K</text>
        <text x="27" y="211" textLength="81">kill ????</text>
        <text x="135" y="211" font-weight="bold">S</text>
        <text x="153" y="211" textLength="27">fix</text>
        <text x="207" y="211" font-weight="bold">w</text>
        <text x="225" y="211" textLength="45">worst</text>
        <text x="297" y="211" font-weight="bold">?</text>
        <text x="315" y="211" textLength="36">help</text>
        </g>
        <g display="none">
        <animate attributeName="display" calcMode="discrete" values="none;inline;none" keyTimes="0;0.2692;0.5385" dur="13000ms" repeatCount="indefinite"/>
        <rect x="306" y="0" width="45" height="18" fill="#d8dce4"/>
        <text x="9" y="13" textLength="198" font-weight="bold">a\x1b&#91;31m &lt;b&gt;&amp;&lt;U+202E&gt;</text>
        <text x="315" y="13" textLength="27" fill="#16181d">Map</text>
        <text x="18" y="31" textLength="261" font-weight="bold">NO SPARE   ???? has no spare.</text>
        <rect x="27" y="36" width="54" height="18" fill="#d8dce4"/>
        <text x="9" y="49" textLength="18" font-weight="bold">+-</text>
        <text x="27" y="49" textLength="54" fill="#16181d">&gt;????&lt;</text>
        <text x="81" y="49" textLength="270" font-weight="bold">----------++- ???? ----------+</text>
        <rect x="27" y="54" width="27" height="18" fill="#d8dce4"/>
        <text x="9" y="67" font-weight="bold">|</text>
        <text x="27" y="67" textLength="27" fill="#16181d" font-weight="bold">??x</text>
        <text x="99" y="67" textLength="27" font-weight="bold">??!</text>
        <text x="171" y="67" textLength="18" font-weight="bold">||</text>
        <text x="198" y="67" textLength="27" font-weight="bold">??!</text>
        <text x="342" y="67" font-weight="bold">|</text>
        <text x="9" y="85" textLength="342" font-weight="bold">+-- would stop 1 -++-- would stop 1 -+</text>
        <text x="9" y="157" textLength="153" font-weight="bold">If ???? fails too</text>
        <text x="9" y="175" textLength="36" font-weight="bold">????</text>
        <text x="63" y="175" textLength="36" font-weight="bold">down</text>
        <text x="9" y="193" textLength="180" font-weight="bold">?? killed: no outage</text>
        <text x="9" y="211" font-weight="bold">K</text>
        <text x="27" y="211" textLength="81">kill ????</text>
        <text x="135" y="211" font-weight="bold">u</text>
        <text x="153" y="211" textLength="36">undo</text>
        <text x="216" y="211" font-weight="bold">S</text>
        <text x="234" y="211" textLength="27">fix</text>
        <text x="288" y="211" font-weight="bold">?</text>
        <text x="306" y="211" textLength="36">help</text>
        </g>
        <g display="inline">
        <animate attributeName="display" calcMode="discrete" values="none;inline;none" keyTimes="0;0.5385;1.0000" dur="13000ms" repeatCount="indefinite"/>
        <rect x="306" y="0" width="45" height="18" fill="#d8dce4"/>
        <text x="9" y="13" textLength="198" font-weight="bold">a\x1b&#91;31m &lt;b&gt;&amp;&lt;U+202E&gt;</text>
        <text x="315" y="13" textLength="27" fill="#16181d">Map</text>
        <text x="18" y="31" textLength="135" font-weight="bold">ALL SERVICES UP</text>
        <text x="180" y="31" textLength="171">1 requirement is ..</text>
        <rect x="27" y="36" width="54" height="18" fill="#d8dce4"/>
        <text x="9" y="49" textLength="18" font-weight="bold">+-</text>
        <text x="27" y="49" textLength="54" fill="#16181d">&gt;????&lt;</text>
        <text x="81" y="49" textLength="99" font-weight="bold">----------+</text>
        <text x="180" y="49" textLength="18">+-</text>
        <text x="207" y="49" textLength="36" font-weight="bold">????</text>
        <text x="252" y="49" textLength="99">----------+</text>
        <text x="9" y="67" font-weight="bold">|</text>
        <text x="27" y="67" textLength="54">??  ??</text>
        <text x="171" y="67" font-weight="bold">|</text>
        <text x="180" y="67" textLength="171">| ??              |</text>
        <text x="9" y="85" textLength="171" font-weight="bold">+-- would stop 1 -+</text>
        <text x="180" y="85" textLength="171">+----- no outage -+</text>
        <text x="9" y="157" textLength="117" font-weight="bold">If ???? fails</text>
        <text x="9" y="175" textLength="36" font-weight="bold">????</text>
        <text x="63" y="175" textLength="189" font-weight="bold">down, may lose writes</text>
        <text x="9" y="193" textLength="171" font-weight="bold">Everything restored</text>
        <text x="9" y="211" font-weight="bold">K</text>
        <text x="27" y="211" textLength="81">kill ????</text>
        <text x="135" y="211" font-weight="bold">u</text>
        <text x="153" y="211" textLength="36">undo</text>
        <text x="216" y="211" font-weight="bold">S</text>
        <text x="234" y="211" textLength="27">fix</text>
        <text x="288" y="211" font-weight="bold">?</text>
        <text x="306" y="211" textLength="36">help</text>
        </g>
        </g>
        </svg>
    - run: render input.yaml --format cast --keys '<Dwn>'
      exit: 2
      stderr: |
        faultline render: '<Dwn>' contains an unknown key name; run 'faultline keys' to list them
    - run: render input.yaml --format gif
      exit: 2
      stderr: |
        faultline render: option '--format' is text, cells, svg, animation or cast, not 'gif'
        try 'faultline render --help'

- name: screen-ascii
  files:
    input.yaml: |
      faultline: 1
      title: Payments

      levels: [region, az, rack, node]

      topology:
        eu-west:
          eu-west-a: {rack-1: [a1, a2], rack-2: [a3]}
          eu-west-b: {rack-3: [b1, b2]}
          eu-west-c: {rack-4: [c1, c2]}
        us-east:
          us-east-a: {rack-5: [d1]}

      shared:
        feed-9: {kind: power, members: [rack-1, rack-3]}
        kernel-6.1: {kind: release, members: [c1, d1]}

      services:
        ledger:
          system: raft
          groups:
            ledger-0: [a1, b1, c1]
            ledger-1: [a2, b2, c2]
            ledger-2: [a1, a3, b1]
        events:
          system: kafka
          min_insync: 2
          groups:
            events-0: [a3, b2, c1]
            events-1: [b1, c2, a1]
        archive:
          replicas: [a2, {at: d1, role: learner}]
  steps:
    - run: render --panel domains --ascii --size 80x24 --keys ':drain rack-3 then kill feed-9<Enter>' input.yaml
      exit: 0
      stdout: |2
         Payments (simulation)                         Replicas  Map  Shards  Timeline

          OUTAGE   All 3 services stop.  feed-9 (power) failed, rack-3 is shut down.

         +->eu-west<---------------------------------+ +- us-east > us-east-a --------+
         | +- eu-west-a ------+   eu-west-b    DEAD  | | d1!                          |
         | |   rack-1   DEAD  |   b1  b2             | |                              |
         | |   a1  a2         |                      | |                              |
         | | rack-2!          |                      | |                              |
         | |   a3!            |                      | |                              |
         | +-- data offline? -+                      | |                              |
         | c!                                        | |                              |
         |   c1! c2!                                 | |                              |
         +--------------------------- data offline? -+ +-------------- data offline? -+
         !        weak spot: its failure alone already does damage
         Shared   feed-9 (power) DEAD   rack-1, rack-3                    1 more

         Service  Now                               If eu-west fails too
         ledger    DOWN                             data offline
         events    READ-ONLY  in 1 of 2 partitions  data offline, lost 30 s
         archive   DOWN  may lose writes            no change
         If eu-west is shut down instead: events would stop
         feed-9 killed: 5 shards stop, 1 may lose writes
         arrows choose   K kill eu-west   u undo   D shut it down   ? help   q quit
    - run: render --panel domains --ascii --size 120x40 --keys ':drain rack-3 then kill feed-9<Enter>2' input.yaml
      exit: 0
      stdout: |2
         Payments (simulation)                                                                 Replicas  Map  Shards  Timeline

          OUTAGE   All 3 services stop.  feed-9 (power) failed, and rack-1 and rack-3 with it, rack-3 is shut down.

         Shard             Now                         Replicas     Data (RPO)         Stopped (RTO)     Leader
        >archive            DOWN  may lose writes      1 of 2 up    may lose writes    until back        none (was a2)
         ledger-0           DOWN                       1 of 3 up    safe               until back        none (was a1)
         ledger-1           DOWN                       1 of 3 up    safe               until back        none (was a2)
         ledger-2           DOWN                       1 of 3 up    safe               until back        none (was a1)
         events-1           READ-ONLY                  1 of 3 up    safe               until back        c2
         events-0          no spare                    2 of 3 up    safe               no                a3
         - archive ------------------------------------------------------------------------------------------------------------
          Service  Quorum        Now   Data             RPO        RTO
          archive  primary down  DOWN  may lose writes  unbounded  unbounded
          a2  DEAD   replica, in rack-1, which lost feed-9 (power)
          d1  up     learner, in rack-5
          why:      the primary is unavailable
                    the only remaining copy was lagging by an unknown amount
          way out:  bring back feed-9
                    or force a quorum on d1, if possible (loses recent writes)
          assumes:  Raft for archive, since no 'system' is set
                    set 'system' to what it runs, or to stateless for an app
          terms:    'may lose' means lost if what failed never returns
          Press R to bring back feed-9. Or press A to continue with what is up: the missing writes are then permanently lost.

          Next failures that would hurt, worst first
            node d1: data offline
            shared domain kernel-6.1: data offline










         - start > drain rack-3 > kill feed-9 ---------------------------------------------------------------------------------
         arrows choose   R heal feed-9   A continue without them   f filter   u undo   > sort   ? help   q quit

- name: screen-inks
  why: what each stretch of a row means, in every state there is
  files:
    input.yaml: |
      faultline: 1
      title: Payments

      levels: [region, az, rack, node]

      topology:
        eu-west:
          eu-west-a: {rack-1: [a1, a2], rack-2: [a3]}
          eu-west-b: {rack-3: [b1, b2]}
          eu-west-c: {rack-4: [c1, c2]}
        us-east:
          us-east-a: {rack-5: [d1]}

      shared:
        feed-9: {kind: power, members: [rack-1, rack-3]}
        kernel-6.1: {kind: release, members: [c1, d1]}

      services:
        ledger:
          system: raft
          groups:
            ledger-0: [a1, b1, c1]
            ledger-1: [a2, b2, c2]
            ledger-2: [a1, a3, b1]
        events:
          system: kafka
          min_insync: 2
          groups:
            events-0: [a3, b2, c1]
            events-1: [b1, c2, a1]
        archive:
          replicas: [a2, {at: d1, role: learner}]
  steps:
    - run: render --panel domains --format cells --size 80x24 --keys ':kill eu-west-a and drain d1<Enter>j' input.yaml
      exit: 0
      stdout: |
        | Payments (simulation)                         Replicas  Map  Shards  Timeline
          1-21 strong, 46-55 faint, 56-60 chosen, 61-78 faint
        |

        |  OUTAGE   2 of 3 services stop.  eu-west-a failed, d1 is shut down.
          1-8 stopped, 9-31 strong
        |

        | ╭─ eu-west ─────────────────────────────────╮   us-east             SHUT DOWN
          1-2 loses, 3-11 strong, 12-45 loses, 47-78 drained
        | │   eu-west-a    DEAD  b!                   │   d1 SHUT DOWN
          1-1 loses, 3-3 killed, 4-14 chosen, 15-22 killed, 24-25 loses, 45-45 loses, 47-48 drained-body, 49-60 drained, 61-78 drained-body
        | │     rack-1             b1! b2!            │
          1-1 loses, 3-22 killed-body, 26-28 loses, 30-32 stops, 45-45 loses, 47-78 drained-body
        | │     a1  a2                                │
          1-1 loses, 3-22 killed-body, 45-45 loses, 47-78 drained-body
        | │     rack-2                                │
          1-1 loses, 3-22 killed-body, 45-45 loses, 47-78 drained-body
        | │     a3                                    │
          1-1 loses, 3-22 killed-body, 45-45 loses, 47-78 drained-body
        | │                                           │
          1-1 loses, 3-22 killed-body, 45-45 loses, 47-78 drained-body
        | │ c!                                        │
          1-1 loses, 3-4 stops, 45-45 loses, 47-78 drained-body
        | │   c1! c2!                                 │
          1-1 loses, 5-7 stops, 9-11 stops, 45-45 loses, 47-78 drained-body
        | ╰───────────────── would take data offline ─╯
          1-45 loses, 47-78 drained-body
        | !        weak spot: its failure alone already does damage
          1-1 strong, 10-57 faint
        | Shared   feed-9 (power)  rack-1, rack-3  data offline?           1 more
          1-6 faint, 10-23 strong, 24-39 faint, 40-54 loses, 66-71 faint
        |

        | Service  Now                                       If eu-west-a comes back
          1-7 faint, 10-12 faint, 52-74 focus
        | ledger    DOWN  in 1 of 3 shards, may lose writes  runs again
          1-6 strong, 10-15 stopped, 52-61 ok
        | events   no spare                                  running
          1-6 strong, 10-17 at-risk, 52-58 faint
        | archive   DOWN  may lose writes                    runs again
          1-7 strong, 10-15 stopped, 52-61 ok
        |

        | ─ start › kill eu-west-a and drain d1 ────────────────────────────────────────
          1-1 frame, 8-10 faint, 11-37 strong, 39-78 frame
        | ←↑↓→ choose   K heal eu-west-a   u undo   w worst failures   ? help   q quit
          1-4 key, 5-14 faint, 15-15 key, 16-30 faint, 34-34 key, 35-39 faint, 43-43 key, 44-58 faint, 62-62 key, 63-67 faint, 71-71 key, 72-76 faint
    - run: render --panel domains --format cells --size 80x24 --keys ':kill eu-west<Enter>2' input.yaml
      exit: 0
      stdout: |
        | Payments (simulation)                         Replicas  Map  Shards  Timeline
          1-21 strong, 46-60 faint, 61-68 chosen, 69-78 faint
        |

        |  DATA OFFLINE   All 3 services stop, events loses writes.  eu-west failed.
          1-14 lost, 15-57 strong
        |

        | Shard             Now                       Stopped (RTO)     Leader
          1-5 faint, 19-21 faint, 45-57 faint, 63-68 faint
        |>ledger-0           DATA OFFLINE             until back        none (was a1)
          0-0 strong selected, 1-8 chosen selected, 9-18 plain selected, 19-32 lost selected, 33-78 plain selected
        | ledger-1           DATA OFFLINE             until back        none (was a2)
          1-8 strong, 19-32 lost
        | ledger-2           DATA OFFLINE             until back        none (was a1)
          1-8 strong, 19-32 lost
        | events-0           DATA OFFLINE  LOST 30 s  until back        none (was a3)
          1-8 strong, 19-32 lost
        | events-1           DATA OFFLINE  LOST 30 s  until back        none (was b1)
          1-8 strong, 19-32 lost
        | archive            DOWN  may lose writes    until back        none (was a2)
          1-7 strong, 19-24 stopped
        | ─ ledger-0 ──────────────────────────────── lines 1 to 10 of 11: press Enter ─
          1-1 frame, 2-11 focus, 12-43 frame, 44-77 faint, 78-78 frame
        |  Service   Quorum         Now   Data     RPO        RTO
          2-8 faint, 12-17 faint, 27-29 faint, 33-36 faint, 42-44 faint, 53-55 faint
        |  ledger-0  0 up, needs 2  DOWN  OFFLINE  unbounded  unbounded
          27-30 stops, 33-39 loses
        |  a1  DEAD   replica, in eu-west, which failed
          2-3 strong, 5-10 killed, 13-45 faint
        |  b1  DEAD   replica, in eu-west, which failed
          2-3 strong, 5-10 killed, 13-45 faint
        |  c1  DEAD   replica, in eu-west, which failed
          2-3 strong, 5-10 killed, 13-45 faint
        |  why:      none of the 2 replicas needed to read or write is available
          2-5 strong
        |            no copy of the data is up, and there is no backup

        |  way out:  bring back eu-west
          2-9 strong
        |  terms:    'offline' means lost if eu-west never returns
          2-7 strong
        |  Press R to bring back eu-west.

        | ─ start › kill eu-west ───────────────────────────────────────────────────────
          1-1 frame, 8-10 faint, 11-22 strong, 24-78 frame
        | ↑↓ choose   R heal eu-west   f filter   u undo   > sort   ? help   q quit
          1-2 key, 3-12 faint, 13-13 key, 14-26 faint, 30-30 key, 31-37 faint, 41-41 key, 42-46 faint, 50-50 key, 51-55 faint, 59-59 key, 60-64 faint, 68-68 key, 69-73 faint
