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
        <rect x="9" y="36" width="9" height="18" fill="#ffd7d7"/>
        <rect x="18" y="36" width="45" height="18" fill="#005faf"/>
        <rect x="63" y="36" width="9" height="18" fill="#ffd7d7"/>
        <rect x="72" y="36" width="36" height="18" fill="#d70000"/>
        <rect x="108" y="36" width="63" height="18" fill="#ffd7d7"/>
        <path d="M13.5 45V54M13 45.5h5" fill="none" stroke="#870000" stroke-width="2.5"/>
        <text x="18" y="49" fill="#ffffff" font-weight="bold">&gt;</text>
        <text x="27" y="49" fill="#ffffff" font-weight="bold">東</text>
        <text x="45" y="49" fill="#ffffff" font-weight="bold">京</text>
        <text x="72" y="49" textLength="36" fill="#ffffff" font-weight="bold">DEAD</text>
        <path d="M166.5 45V54M117 45.5h50" fill="none" stroke="#870000" stroke-width="2.5"/>
        <path d="M184.5 54Q184.5 45.5 189 45.5" fill="none" stroke="#8a8a8a"/>
        <text x="198" y="49" font-weight="bold">大</text>
        <text x="216" y="49" font-weight="bold">阪</text>
        <text x="243" y="49" fill="#875f00">†</text>
        <path d="M346.5 54Q346.5 45.5 342 45.5M261 45.5h81" fill="none" stroke="#8a8a8a"/>
        <rect x="9" y="54" width="162" height="18" fill="#ffd7d7"/>
        <path d="M13.5 54V72M166.5 54V72" fill="none" stroke="#870000" stroke-width="2.5"/>
        <text x="27" y="67" fill="#870000">一</text>
        <path d="M184.5 54V72" fill="none" stroke="#8a8a8a"/>
        <text x="198" y="67">三</text>
        <path d="M346.5 54V72" fill="none" stroke="#8a8a8a"/>
        <rect x="9" y="72" width="162" height="18" fill="#ffd7d7"/>
        <path d="M13.5 72V90M166.5 72V90" fill="none" stroke="#870000" stroke-width="2.5"/>
        <text x="27" y="85" fill="#870000">二</text>
        <path d="M184.5 72V90" fill="none" stroke="#8a8a8a"/>
        <path d="M346.5 72V90" fill="none" stroke="#8a8a8a"/>
        <rect x="9" y="90" width="162" height="18" fill="#ffd7d7"/>
        <path d="M13.5 90V99M166.5 90V99M13 99.5h154" fill="none" stroke="#870000" stroke-width="2.5"/>
        <path d="M184.5 90Q184.5 99.5 189 99.5M346.5 90Q346.5 99.5 342 99.5M189 99.5h153" fill="none" stroke="#8a8a8a"/>
        <path d="M9 117.5h9" fill="none" stroke="#8a8a8a"/>
        <text x="27" y="121" textLength="27" fill="#005faf" font-weight="bold">Now</text>
        <path d="M63 117.5h72" fill="none" stroke="#8a8a8a"/>
        <text x="144" y="121" textLength="189" fill="#626262">4 more lines: press 3</text>
        <path d="M342 117.5h9" fill="none" stroke="#8a8a8a"/>
        <text x="9" y="139">注</text>
        <text x="27" y="139">文</text>
        <text x="63" y="139" textLength="117">1 up, needs 2</text>
        <text x="198" y="139" textLength="36" fill="#af0000">DOWN</text>
        <text x="27" y="157" textLength="135" fill="#875f00">may lose writes</text>
        <text x="9" y="175" textLength="36" font-weight="bold">why:</text>
        <text x="63" y="175" textLength="153">may lose whatever</text>
        <text x="225" y="175">三</text>
        <text x="252" y="175" textLength="54">hadn't</text>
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
        <text x="135" y="211" fill="#005faf" font-weight="bold">W</text>
        <text x="153" y="211" textLength="63" fill="#626262">recover</text>
        <text x="243" y="211" fill="#005faf" font-weight="bold">?</text>
        <text x="261" y="211" textLength="36" fill="#626262">help</text>
        </g>
        </svg>
    - run: render input.yaml --size 40x12 --format cast --keys jK
      exit: 0
      stdout: |
        {"version": 2, "width": 40, "height": 12, "duration": 10.2, "title": "a\\x1b[31m <b>&<U+202E>", "theme": {"fg": "#d8dce4", "bg": "#16181d", "palette": "#000000:#cd0000:#00cd00:#cdcd00:#1e90ff:#cd00cd:#00cdcd:#e5e5e5"}}
        [0, "o", "\u001b[?25l\u001b[2J\u001b[1;1H\u001b[0m \u001b[0;1ma\\x1b[31m <b>&<U+202E>\u001b[0m           \u001b[0;1;38;5;16;48;5;117m Map \u001b[0m\u001b[K\u001b[2;1H\u001b[0m \u001b[0;38;5;16;48;5;79m ALL SERVICES UP \u001b[0;38;5;221m  1 requirement is m…\u001b[0m\u001b[K\u001b[3;1H\u001b[0m \u001b[0;1;38;5;117m┏\u001b[0;1;38;5;16;48;5;117m>東京\u001b[0m \u001b[0;38;5;221mstops 1Δ\u001b[0m \u001b[0;1;38;5;117m━┓\u001b[0m \u001b[0;38;5;242m╭\u001b[0m \u001b[0;1m大阪\u001b[0m \u001b[0;38;5;246m·\u001b[0m \u001b[0;38;5;242m─────────╮\u001b[0m\u001b[K\u001b[4;1H\u001b[0m \u001b[0;1;38;5;117m┃\u001b[0m 一 \u001b[0;38;5;246m·\u001b[0m           \u001b[0;1;38;5;117m┃\u001b[0m \u001b[0;38;5;242m│\u001b[0m 三              \u001b[0;38;5;242m│\u001b[0m\u001b[K\u001b[5;1H\u001b[0m \u001b[0;1;38;5;117m┃\u001b[0m 二 \u001b[0;38;5;246m·\u001b[0m           \u001b[0;1;38;5;117m┃\u001b[0m \u001b[0;38;5;242m│\u001b[0m                 \u001b[0;38;5;242m│\u001b[0m\u001b[K\u001b[6;1H\u001b[0m \u001b[0;1;38;5;117m┗━━━━━━━━━━━━━━━━┛\u001b[0m \u001b[0;38;5;242m╰─────────────────╯\u001b[0m\u001b[K\u001b[7;1H\u001b[0m \u001b[0;38;5;242m─\u001b[0;1;38;5;117m If 東京 fails \u001b[0;38;5;242m─────────────\u001b[0;38;5;246m 1 more \u001b[0;38;5;242m─\u001b[0m\u001b[K\u001b[8;1H\u001b[0m 注文  1 up, needs 2  \u001b[0;38;5;221mdown\u001b[0m\u001b[K\u001b[9;1H\u001b[0m   \u001b[0;38;5;221mmay lose writes\u001b[0m\u001b[K\u001b[10;1H\u001b[0m \u001b[0;38;5;221m! \u001b[0m注文 must survive any one 地域, but\u001b[0m\u001b[K\u001b[11;1H\u001b[0m \u001b[0;38;5;242m─\u001b[0m \u001b[0;38;5;246mNothing real is touched.\u001b[0m \u001b[0;38;5;242m───────────\u001b[0m\u001b[K\u001b[12;1H\u001b[0m \u001b[0;1;38;5;117mK\u001b[0;38;5;246m kill 東京\u001b[0m   \u001b[0;1;38;5;117mS\u001b[0;38;5;246m fix\u001b[0m   \u001b[0;1;38;5;117mw\u001b[0;38;5;246m worst\u001b[0m   \u001b[0;1;38;5;117m?\u001b[0;38;5;246m help\u001b[0m\u001b[K"]
        [3.5, "o", "\u001b[3;1H\u001b[0m \u001b[0;38;5;242m╭\u001b[0m \u001b[0;1m東京\u001b[0m \u001b[0;38;5;221mstops 1Δ\u001b[0m \u001b[0;38;5;242m─╮\u001b[0m \u001b[0;38;5;242m╭\u001b[0m \u001b[0;1m大阪\u001b[0m \u001b[0;38;5;246m·\u001b[0m \u001b[0;38;5;242m─────────╮\u001b[0m\u001b[K\u001b[4;1H\u001b[0m \u001b[0;38;5;242m│\u001b[0;1;38;5;16;48;5;117m>一\u001b[0m \u001b[0;38;5;246m·\u001b[0m           \u001b[0;38;5;242m│\u001b[0m \u001b[0;38;5;242m│\u001b[0m 三              \u001b[0;38;5;242m│\u001b[0m\u001b[K\u001b[5;1H\u001b[0m \u001b[0;38;5;242m│\u001b[0m 二 \u001b[0;38;5;246m·\u001b[0m           \u001b[0;38;5;242m│\u001b[0m \u001b[0;38;5;242m│\u001b[0m                 \u001b[0;38;5;242m│\u001b[0m\u001b[K\u001b[6;1H\u001b[0m \u001b[0;38;5;242m╰────────────────╯\u001b[0m \u001b[0;38;5;242m╰─────────────────╯\u001b[0m\u001b[K\u001b[7;1H\u001b[0m \u001b[0;38;5;242m─\u001b[0;1;38;5;117m If 一 fails \u001b[0;38;5;242m────────────────────────\u001b[0m\u001b[K\u001b[8;1H\u001b[0m 注文  2 up, needs 2  \u001b[0;38;5;221mno spare\u001b[0m  safe\u001b[0m\u001b[K\u001b[9;1H\u001b[0m \u001b[0;38;5;221m! \u001b[0m注文 must survive any one 地域, but\u001b[0m\u001b[K\u001b[10;1H\u001b[0m   2 of its 3 replicas are in 東京.\u001b[0m\u001b[K\u001b[12;1H\u001b[0m \u001b[0;1;38;5;117mK\u001b[0;38;5;246m kill 一\u001b[0m   \u001b[0;1;38;5;117mS\u001b[0;38;5;246m fix\u001b[0m   \u001b[0;1;38;5;117mw\u001b[0;38;5;246m worst\u001b[0m   \u001b[0;1;38;5;117m?\u001b[0;38;5;246m help\u001b[0m\u001b[K"]
        [4.2, "m", "kill 一"]
        [4.2, "o", "\u001b[2;1H\u001b[0m \u001b[0;38;5;16;48;5;221m NO SPARE \u001b[0;1m  注文 has no spare.\u001b[0m\u001b[K\u001b[3;1H\u001b[0m \u001b[0;38;5;242m╭\u001b[0m \u001b[0;1m東京\u001b[0m \u001b[0;38;5;221mstops 1\u001b[0m \u001b[0;38;5;242m──╮\u001b[0m \u001b[0;38;5;242m╭\u001b[0m \u001b[0;1m大阪\u001b[0m \u001b[0;38;5;221mstops 1\u001b[0m \u001b[0;38;5;242m───╮\u001b[0m\u001b[K\u001b[4;1H\u001b[0m \u001b[0;38;5;242m│\u001b[0;1;38;5;16;48;5;117m>一\u001b[0;38;5;224;48;5;52m \u001b[0;1;38;5;231;48;5;160mDEAD\u001b[0;38;5;224;48;5;52m       \u001b[0m \u001b[0;38;5;242m│\u001b[0m \u001b[0;38;5;242m│\u001b[0m 三              \u001b[0;38;5;242m│\u001b[0m\u001b[K\u001b[5;1H\u001b[0m \u001b[0;38;5;242m│\u001b[0m 二 \u001b[0;38;5;221mstops 1\u001b[0m     \u001b[0;38;5;242m│\u001b[0m \u001b[0;38;5;242m│\u001b[0m                 \u001b[0;38;5;242m│\u001b[0m\u001b[K\u001b[7;1H\u001b[0m \u001b[0;38;5;242m─\u001b[0;1;38;5;117m Now \u001b[0;38;5;242m────────────────────────────────\u001b[0m\u001b[K\u001b[9;1H\u001b[0m \u001b[0;1mpauses:\u001b[0m  2 s\u001b[0m\u001b[K\u001b[10;1H\u001b[0m\u001b[0m\u001b[K\u001b[11;1H\u001b[0m \u001b[0;38;5;242m─\u001b[0m start\u001b[0;38;5;246m › \u001b[0;1mkill 一\u001b[0m \u001b[0;38;5;242m────────────────────\u001b[0m\u001b[K\u001b[12;1H\u001b[0m \u001b[0;1;38;5;117mK\u001b[0;38;5;246m heal 一\u001b[0m   \u001b[0;1;38;5;117mu\u001b[0;38;5;246m undo\u001b[0m   \u001b[0;1;38;5;117mS\u001b[0;38;5;246m fix\u001b[0m   \u001b[0;1;38;5;117m?\u001b[0;38;5;246m help\u001b[0m\u001b[K"]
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
        <rect x="18" y="36" width="54" height="18" fill="#d8dce4"/>
        <text x="9" y="49" font-weight="bold">+</text>
        <text x="18" y="49" textLength="54" fill="#16181d">&gt;????&lt;</text>
        <text x="72" y="49" textLength="72">stops 1$</text>
        <text x="153" y="49" textLength="18" font-weight="bold">-+</text>
        <text x="180" y="49">+</text>
        <text x="198" y="49" textLength="36" font-weight="bold">????</text>
        <text x="243" y="49" textLength="108">. ---------+</text>
        <text x="9" y="67" font-weight="bold">|</text>
        <text x="27" y="67" textLength="36">?? .</text>
        <text x="162" y="67" font-weight="bold">|</text>
        <text x="180" y="67" textLength="171">| ??              |</text>
        <text x="9" y="85" font-weight="bold">|</text>
        <text x="27" y="85" textLength="36">?? .</text>
        <text x="162" y="85" font-weight="bold">|</text>
        <text x="180" y="85" textLength="171">|                 |</text>
        <text x="9" y="103" textLength="162" font-weight="bold">+----------------+</text>
        <text x="180" y="103" textLength="171">+-----------------+</text>
        <text x="9" y="121">-</text>
        <text x="27" y="121" textLength="117" font-weight="bold">If ???? fails</text>
        <text x="153" y="121" textLength="198">------------- 1 more -</text>
        <text x="9" y="139" textLength="225">????  1 up, needs 2  down</text>
        <text x="27" y="157" textLength="135">may lose writes</text>
        <text x="9" y="175" textLength="333">! ???? must survive any one ????, but</text>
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
        <rect x="18" y="36" width="54" height="18" fill="#d8dce4"/>
        <text x="9" y="49" font-weight="bold">+</text>
        <text x="18" y="49" textLength="54" fill="#16181d">&gt;????&lt;</text>
        <text x="72" y="49" textLength="63">stops 1</text>
        <text x="144" y="49" textLength="27" font-weight="bold">--+</text>
        <text x="180" y="49">+</text>
        <text x="198" y="49" textLength="36" font-weight="bold">????</text>
        <text x="243" y="49" textLength="108">stops 1 ---+</text>
        <text x="9" y="67" font-weight="bold">|</text>
        <text x="27" y="67" textLength="18" opacity=".6">??</text>
        <text x="54" y="67" textLength="36" font-weight="bold" text-decoration="underline">DEAD</text>
        <text x="162" y="67" font-weight="bold">|</text>
        <text x="180" y="67" textLength="171">| ??              |</text>
        <text x="9" y="85" font-weight="bold">|</text>
        <text x="27" y="85" textLength="90">?? stops 1</text>
        <text x="162" y="85" font-weight="bold">|</text>
        <text x="180" y="85" textLength="171">|                 |</text>
        <text x="9" y="103" textLength="162" font-weight="bold">+----------------+</text>
        <text x="180" y="103" textLength="171">+-----------------+</text>
        <text x="9" y="121">-</text>
        <text x="27" y="121" textLength="27" font-weight="bold">Now</text>
        <text x="63" y="121" textLength="288">--------------------------------</text>
        <text x="9" y="139" textLength="315">????  2 up, needs 2  no spare  safe</text>
        <text x="9" y="157" textLength="63" font-weight="bold">pauses:</text>
        <text x="90" y="157" textLength="27">2 s</text>
        <text x="9" y="193" textLength="81">- start &gt;</text>
        <text x="99" y="193" textLength="63" font-weight="bold">kill ??</text>
        <text x="171" y="193" textLength="180">--------------------</text>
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
        <rect x="18" y="36" width="54" height="18" fill="#d8dce4"/>
        <text x="9" y="49" font-weight="bold">+</text>
        <text x="18" y="49" textLength="54" fill="#16181d">&gt;????&lt;</text>
        <text x="72" y="49" textLength="72">stops 1$</text>
        <text x="153" y="49" textLength="18" font-weight="bold">-+</text>
        <text x="180" y="49">+</text>
        <text x="198" y="49" textLength="36" font-weight="bold">????</text>
        <text x="243" y="49" textLength="108">. ---------+</text>
        <text x="9" y="67" font-weight="bold">|</text>
        <text x="27" y="67" textLength="36">?? .</text>
        <text x="162" y="67" font-weight="bold">|</text>
        <text x="180" y="67" textLength="171">| ??              |</text>
        <text x="9" y="85" font-weight="bold">|</text>
        <text x="27" y="85" textLength="36">?? .</text>
        <text x="162" y="85" font-weight="bold">|</text>
        <text x="180" y="85" textLength="171">|                 |</text>
        <text x="9" y="103" textLength="162" font-weight="bold">+----------------+</text>
        <text x="180" y="103" textLength="171">+-----------------+</text>
        <text x="9" y="121">-</text>
        <text x="27" y="121" textLength="117" font-weight="bold">If ???? fails</text>
        <text x="153" y="121" textLength="198">------------- 1 more -</text>
        <text x="9" y="139" textLength="225">????  1 up, needs 2  down</text>
        <text x="27" y="157" textLength="135">may lose writes</text>
        <text x="9" y="175" textLength="333">! ???? must survive any one ????, but</text>
        <text x="9" y="193" textLength="171">- start &gt; kill ?? &gt;</text>
        <text x="189" y="193" textLength="36" font-weight="bold">heal</text>
        <text x="234" y="193" textLength="117">-------------</text>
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

         + eu-west stops 1, may lose all ------+ + us-east may lose all --------------+
         | eu-west-a  stops 1, risks a part    | | us-east-a                          |
         |   rack-1  DEAD        rack-2  -1@   | |   rack-5  @                        |
         |     a1       a2         a3  -1@     | |     d1  @                          |
         | eu-west-b  DEAD                     | |                                    |
         |   rack-3  DEAD                      | |                                    |
         |     b1              b2              | |                                    |
         | eu-west-c  stops 1, risks a part    | |                                    |
         |   rack-4  -1@                       | |                                    |
         |     c1  -1@         c2  @           | |                                    |
         +-------------------------------------+ +------------------------------------+
         Shared >feed-9 (power)<DEAD  rack-1, rack-3  kernel-6.1 (release) -1@  c1, d1
         feed-9 has rack-1, rack-3          if it fails too: -N stops N  @ no copy left
         - Now ------------------------------------------------ 5 more lines: press 3 -
         Service           Quorum              Now        Data
         archive           primary down        DOWN       may lose writes
         ledger, 3 shards  1 up, needs 2       DOWN       safe
         events-1          1 in sync, needs 2  READ-ONLY  safe
         - start > drain rack-3 > kill feed-9 -----------------------------------------
         K heal feed-9   W recover   u undo   w worst failures   ? help   q quit
    - run: render --panel domains --ascii --size 120x40 --keys ':drain rack-3 then kill feed-9<Enter>2' input.yaml
      exit: 0
      stdout: |2
         Payments (simulation)                                                                 Replicas  Map  Shards  Timeline

          OUTAGE   All 3 services stop.  feed-9 (power) failed, and rack-1 and rack-3 with it, rack-3 is shut down.

         Shard     Data             Now                           Quorum                 Stopped (RTO)   Leader
        >archive   may lose writes   DOWN                         primary down           until back      none (was a2)
         ledger-0  safe              DOWN                         1 up, needs 2          until back      none (was a1)
         ledger-1  safe              DOWN                         1 up, needs 2          until back      none (was a2)
         ledger-2  safe              DOWN                         1 up, needs 2          until back      none (was a1)
         events-1  safe              READ-ONLY                    1 in sync, needs 2     until back      c2
         events-0  safe             no spare                      2 in sync, needs 2     no              a3
         - archive ------------------------------------------------------------------------------------------------------------
          a2  DEAD  replica, in rack-1, which lost feed-9 (power)
          d1  up    learner, in rack-5
          why:      the primary is unavailable
                    the only remaining copy was lagging by an unknown amount
                    may lose whatever d1 hadn't received: little if it was keeping up
          way out:  bring back feed-9
                    or force a quorum on d1, if possible (loses what survivors lack)
          assumes:  Raft for archive, since no 'system' is set
                    set 'system' to what it runs, or to stateless for an app
          terms:    'may lose' means lost if what failed never returns
          try:      press R to bring back feed-9
                    press A to force a quorum on d1
                      loses what survivors lack

          Next failures that would hurt:
          node d1                   may lose all
          shared domain kernel-6.1  may lose all









         - start > drain rack-3 > kill feed-9 ---------------------------------------------------------------------------------
         arrows choose   R heal feed-9   A continue without them   f filter   u undo   > sort   W recover   ? help   q quit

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

        | ╭ eu-west stops 2, may lose all ──────╮ ╭ us-east SHUT DOWN ─────────────────╮
          1-1 frame, 3-9 strong, 11-31 at-risk, 33-39 frame, 41-50 drained-body, 51-59 drained, 60-78 drained-body
        | │ eu-west-a  DEAD                     │ │ us-east-a                          │
          1-1 frame, 3-13 killed-body, 14-17 killed, 18-37 killed-body, 39-39 frame, 41-78 drained-body
        | │  >rack-1              rack-2        │ │   rack-5                           │
          1-1 frame, 3-3 killed-body, 4-10 chosen, 11-37 killed-body, 39-39 frame, 41-78 drained-body
        | │     a1       a2         a3          │ │     d1  SHUT DOWN                  │
          1-1 frame, 3-37 killed-body, 39-39 frame, 41-50 drained-body, 51-59 drained, 60-78 drained-body
        | │ eu-west-b  stops 2, risks a part    │ │                                    │
          1-1 frame, 3-11 strong, 14-34 at-risk, 39-39 frame, 41-78 drained-body
        | │   rack-3  ↓2†                       │ │                                    │
          1-1 frame, 5-10 strong, 13-15 at-risk, 39-39 frame, 41-78 drained-body
        | │     b1  ↓2†         b2  ↓2          │ │                                    │
          1-1 frame, 11-13 at-risk, 27-28 at-risk, 39-39 frame, 41-78 drained-body
        | │ eu-west-c  stops 2                  │ │                                    │
          1-1 frame, 3-11 strong, 14-20 at-risk, 39-39 frame, 41-78 drained-body
        | │   rack-4  ↓2                        │ │                                    │
          1-1 frame, 5-10 strong, 13-14 at-risk, 39-39 frame, 41-78 drained-body
        | │     c1  ↓2          c2  ↓2          │ │                                    │
          1-1 frame, 11-12 at-risk, 27-28 at-risk, 39-39 frame, 41-78 drained-body
        | ╰─────────────────────────────────────╯ ╰────────────────────────────────────╯
          1-39 frame, 41-78 drained-body
        | Shared  feed-9 (power) ↓2†  rack-1, rack-3   kernel-6.1 (release) ↓2†  c1, d1
          1-6 faint, 9-22 strong, 24-26 at-risk, 29-42 faint, 46-65 strong, 67-69 at-risk, 72-77 faint
        | rack-1 has ledger, 2 more          if it fails too: ↓N stops N  † no copy left
          1-6 strong, 7-10 faint, 12-18 stops, 20-25 faint, 36-78 faint
        | ─ Now ──────────────────────────────────────────────── 8 more lines: press 3 ─
          1-1 frame, 2-6 focus, 7-54 frame, 55-77 faint, 78-78 frame
        | Service                Quorum         Now       Data
          1-7 faint, 24-29 faint, 39-41 faint, 49-52 faint
        | ledger-2               1 up, needs 2  DOWN      may lose writes
          39-42 stops, 49-63 at-risk
        | ledger, 2 of 3 shards  2 up, needs 2  no spare  safe
          39-46 at-risk
        | archive                primary down   DOWN      may lose writes
          39-42 stops, 49-63 at-risk
        | ─ start › kill eu-west-a and drain d1 ────────────────────────────────────────
          1-1 frame, 8-10 faint, 11-37 strong, 39-78 frame
        | K keep rack-1 dead   W recover   u undo   w worst failures   ? help   q quit
          1-1 key, 2-18 faint, 22-22 key, 23-30 faint, 34-34 key, 35-39 faint, 43-43 key, 44-58 faint, 62-62 key, 63-67 faint, 71-71 key, 72-76 faint
    - run: render --panel domains --format cells --size 80x24 --keys ':kill eu-west<Enter>2' input.yaml
      exit: 0
      stdout: |
        | Payments (simulation)                         Replicas  Map  Shards  Timeline
          1-21 strong, 46-60 faint, 61-68 chosen, 69-78 faint
        |

        |  OUTAGE   All 3 services stop, 2 have no copy left.  eu-west failed.
          1-8 lost, 9-51 strong
        |

        | Shard     Data                           Now
          1-5 faint, 11-14 faint, 42-44 faint
        |>events-0  may lose all, LOST up to 30 s   DOWN
          0-0 strong selected, 1-8 chosen selected, 9-10 plain selected, 11-39 loses selected, 40-41 plain selected, 42-47 stopped selected, 48-78 plain selected
        | events-1  may lose all, LOST up to 30 s   DOWN
          1-8 strong, 11-39 loses, 42-47 stopped
        | ledger-0  may lose all                    DOWN
          1-8 strong, 11-22 loses, 42-47 stopped
        | ledger-1  may lose all                    DOWN
          1-8 strong, 11-22 loses, 42-47 stopped
        | ledger-2  may lose all                    DOWN
          1-8 strong, 11-22 loses, 42-47 stopped
        | archive   may lose writes                 DOWN
          1-7 strong, 11-25 at-risk, 42-47 stopped
        | ─ events-0 ──────────────────────────────── lines 1 to 10 of 12: press Enter ─
          1-1 frame, 2-11 focus, 12-43 frame, 44-77 faint, 78-78 frame
        |  Quorum: 0 in sync, needs 2
          2-8 faint
        |  a3  DEAD  replica, in eu-west, which failed
          2-3 strong, 6-9 stops, 12-44 faint
        |  b2  DEAD  replica, in eu-west, which failed
          2-3 strong, 6-9 stops, 12-44 faint
        |  c1  DEAD  replica, in eu-west, which failed
          2-3 strong, 6-9 stops, 12-44 faint
        |  why:      none of the 2 in-sync replicas needed to write is available
          2-5 strong
        |            no in-sync replica is available to read

        |            no copy of the data is up, and there is no backup

        |            lost the writes not yet flushed to disk

        |  way out:  bring back eu-west (loses up to 30 s)
          2-9 strong
        |  terms:    'may lose' means lost if eu-west never returns; LOST is final
          2-7 strong
        | ─ start › kill eu-west ───────────────────────────────────────────────────────
          1-1 frame, 8-10 faint, 11-22 strong, 24-78 frame
        | ↑↓ choose   R heal eu-west   f filter   u undo   > sort   ? help   q quit
          1-2 key, 3-12 faint, 13-13 key, 14-26 faint, 30-30 key, 31-37 faint, 41-41 key, 42-46 faint, 50-50 key, 51-55 faint, 59-59 key, 60-64 faint, 68-68 key, 69-73 faint

- name: colors-of-the-main-screens
  why: A wrong color can say that a service is healthy, although its words don't.
  steps:
    - run: render '<demo>' --format cells --size 80x24 --panel replicas
      exit: 0
      stdout: |
        | An online shop (simulation)                   Replicas  Map  Shards  Timeline
          1-27 strong, 46-55 chosen, 56-78 faint
        |

        |  ALL SERVICES UP   2 requirements are missed.  ≈ sessions
          1-17 badge-ok, 18-57 at-risk
        |

        |            ╭───── virginia ──────╮ ireland
          12-17 frame, 19-26 strong, 28-34 frame, 36-42 strong
        |           >zone-a    zone-b zone-c zone-d  Quorum         If zone-a fails
          11-11 focus, 12-20 chosen, 22-27 strong, 29-34 strong, 36-41 strong, 44-49 faint, 59-73 focus
        | config     ★ a1      ● b1   ● c1   ·       3 up, needs 2  no spare, pauses 2 s
          1-6 strong, 12-13 ok selected, 14-15 faint selected, 16-20 plain selected, 22-23 ok, 24-25 faint, 29-30 ok, 31-32 faint, 36-36 frame
        | sessions ! ★≈a2 ●≈a4 ● b2   ·      ·       3 up, needs 2  down, may lose writes
          1-8 strong, 9-10 at-risk, 12-15 at-risk selected, 16-16 plain selected, 17-20 at-risk selected, 22-23 ok, 24-25 faint, 29-29 frame, 36-36 frame, 59-79 at-risk
        | orders (6) ● a1-4    ● b1-4 ● c1-4 ·       3 up, needs 2  no spare, pauses 9 s
          1-6 strong, 7-10 faint, 12-12 ok selected, 13-17 faint selected, 18-20 plain selected, 22-22 ok, 23-27 faint, 29-29 ok, 30-34 faint, 36-36 frame
        | carts      ● a3      ● b4   ● c3   ·       3 up, needs 2  no spare, pauses 2 s
          1-5 strong, 12-13 ok selected, 14-15 faint selected, 16-20 plain selected, 22-23 ok, 24-25 faint, 29-30 ok, 31-32 faint, 36-36 frame
        | billing    ★ a3      ·      ◇ c4   ○ d1    primary + 1    read-only, risks 1 s
          1-7 strong, 12-13 ok selected, 14-15 faint selected, 16-20 plain selected, 22-22 frame, 29-30 ok, 31-32 faint, 36-37 ok, 38-39 faint, 59-78 at-risk
        | would stop 2         0      0      0       services if that AZ fails
          1-10 faint, 12-12 at-risk, 22-22 faint, 29-29 faint, 36-36 faint, 44-68 faint
        | data risk  2         0      0      0
          1-9 faint, 12-12 at-risk, 22-22 faint, 29-29 faint, 36-36 faint
        | ★ leader  ● replica  ○ standby  ◇ backup  (6) = 6 shards  ! weak spot
          1-1 ok, 2-8 faint, 11-11 ok, 12-19 faint, 22-22 ok, 23-30 faint, 33-33 ok, 34-40 faint, 46-56 faint, 59-59 at-risk, 60-69 faint
        | ≈ too close
          1-1 at-risk, 2-11 faint
        | ─ If zone-a fails ────────────────────────────────────────────────────────────
          1-1 frame, 2-18 focus, 19-78 frame
        | 2 services would stop.
          1-22 strong
        | billing  primary down  stale read-only, may lose up to 1 s
          1-7 strong, 10-21 at-risk, 24-58 at-risk
        | ! 'sessions' breaks anti-affinity: 2 replicas in zone-a. The rule is 1 per AZ.
          1-2 at-risk
        | ! sessions must survive any one AZ, but 2 of its 3 replicas are in zone-a.
          1-2 at-risk
        |

        |

        | ─ Nothing real is touched. The file has 2 scenarios: press o. ────────────────
          1-1 frame, 3-61 faint, 63-78 frame
        | ←↑↓→ choose   K kill zone-a   S fix   M move   Enter zoom in   ? help   q quit
          1-4 key, 5-14 faint, 15-15 key, 16-27 faint, 31-31 key, 32-35 faint, 39-39 key, 40-44 faint, 48-52 key, 53-60 faint, 64-64 key, 65-69 faint, 73-73 key, 74-78 faint
    - run: render '<demo>' --format cells --size 80x24 --panel replicas --keys K
      exit: 0
      stdout: |
        | An online shop (simulation)                   Replicas  Map  Shards  Timeline
          1-27 strong, 46-55 chosen, 56-78 faint
        |

        |  OUTAGE   2 of 5 services stop.  zone-a failed.
          1-8 stopped, 9-31 strong
        |

        |            ╭───── virginia ──────╮ ireland
          12-17 frame, 19-26 strong, 28-34 frame, 36-42 strong
        |           >zone-a ✕  zone-b zone-c zone-d  Quorum         Now
          11-11 focus, 12-20 killed, 22-27 strong, 29-34 strong, 36-41 strong, 44-49 faint, 59-61 faint
        | config     ✕ a1      ● b1   ● c1   ·       2 up, needs 2  no spare
          1-6 strong, 12-20 killed-body selected, 22-23 ok, 24-25 faint, 29-30 ok, 31-32 faint, 36-36 frame, 59-66 at-risk
        | sessions ! ✕≈a2 ✕≈a4 ● b2   ·      ·       1 up, needs 2  DOWN, may lose writes
          1-8 strong, 9-10 at-risk, 12-20 killed-body selected, 22-23 ok, 24-25 faint, 29-29 frame, 36-36 frame, 44-56 stops, 59-62 stopped, 63-79 at-risk
        | orders (6) ✕ a1-4    ● b1-4 ● c1-4 ·       2 up, needs 2  no spare
          1-6 strong, 7-10 faint, 12-20 killed-body selected, 22-22 ok, 23-27 faint, 29-29 ok, 30-34 faint, 36-36 frame, 59-66 at-risk
        | carts      ✕ a3      ● b4   ● c3   ·       2 up, needs 2  no spare
          1-5 strong, 12-20 killed-body selected, 22-23 ok, 24-25 faint, 29-30 ok, 31-32 faint, 36-36 frame, 59-66 at-risk
        | billing    ✕ a3      ·      ◇ c4   ○ d1    primary down   READ-ONLY, risks 1 s
          1-7 strong, 12-20 killed-body selected, 22-22 frame, 29-30 ok, 31-32 faint, 36-37 ok, 38-39 faint, 44-55 stops, 59-67 stopped, 68-78 at-risk
        | also stop            3      3      0       services if that AZ fails too
          1-9 faint, 22-22 at-risk, 29-29 at-risk, 36-36 faint, 44-72 faint
        | data risk            1      0      1
          1-9 faint, 22-22 at-risk, 29-29 faint, 36-36 at-risk
        | ● replica  ○ standby  ◇ backup  ✕ dead  (6) = 6 shards  ! weak spot
          1-1 ok, 2-9 faint, 12-12 ok, 13-20 faint, 23-23 ok, 24-30 faint, 33-33 stops, 34-38 faint, 44-54 faint, 57-57 at-risk, 58-67 faint
        | ≈ too close
          1-1 at-risk, 2-11 faint
        | ─ Now ──────────────────────────────────────────────── 2 more lines: press 3 ─
          1-1 frame, 2-6 focus, 7-54 frame, 55-77 faint, 78-78 frame
        | may lose up to 1 s  billing
          1-18 at-risk, 21-27 strong
        | STALE READ-ONLY     billing  primary down
          1-15 stops, 21-27 strong, 30-41 stops
        | why:                sessions  may lose whatever b2 hadn't received: little if
          1-4 strong
        |                               it was keeping up

        |                     billing   may lose whatever d1 hadn't received yet

        | pauses:             orders            9 s
          1-7 strong
        | ─ start › kill zone-a ────────────────────────────────────────────────────────
          1-1 frame, 8-10 faint, 11-21 strong, 23-78 frame
        | K heal zone-a   W recover   u undo   A promote d1   S fix   ? help   q quit
          1-1 key, 2-13 faint, 17-17 key, 18-25 faint, 29-29 key, 30-34 faint, 38-38 key, 39-49 faint, 53-53 key, 54-57 faint, 61-61 key, 62-66 faint, 70-70 key, 71-75 faint
    - run: render '<demo>' --format cells --size 80x24 --panel domains
      exit: 0
      stdout: |
        | An online shop (simulation)                   Replicas  Map  Shards  Timeline
          1-27 strong, 46-55 faint, 56-60 chosen, 61-78 faint
        |

        |  ALL SERVICES UP   2 requirements are missed.  ≈ sessions
          1-17 badge-ok, 18-57 at-risk
        |

        | ┏>virginia stops 5† ━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━┓ ╭ ireland · ─────────╮
          1-1 focus, 2-10 chosen, 12-19 at-risk, 21-55 focus, 57-57 frame, 59-65 strong, 67-67 faint, 69-78 frame
        | ┃ zone-a stops 2Δ  zone-b ·         zone-c ·          ┃ │ zone-d             │
          1-1 focus, 3-8 strong, 10-17 at-risk, 20-25 strong, 27-27 faint, 37-42 strong, 44-44 faint, 55-55 focus, 57-57 frame, 59-64 strong, 78-78 frame
        | ┃   dc-a1 ·          dc-b1            dc-c1           ┃ │   dc-d1            │
          1-1 focus, 5-9 strong, 11-11 faint, 22-26 strong, 39-43 strong, 55-55 focus, 57-57 frame, 61-65 strong, 78-78 frame
        | ┃     rack-a1 ·        rack-b1 ·        rack-c1 ·     ┃ │     rack-d1 ·      │
          1-1 focus, 7-13 strong, 15-15 faint, 24-30 strong, 32-32 faint, 41-47 strong, 49-49 faint, 55-55 focus, 57-57 frame, 63-69 strong, 71-71 faint, 78-78 frame
        | ┃       a1 ·             b1 ·             c1 ·        ┃ │       d1 ·         │
          1-1 focus, 12-12 faint, 29-29 faint, 46-46 faint, 55-55 focus, 57-57 frame, 68-68 faint, 78-78 frame
        | ┃       a2≈·             b2 ·             c2 ·        ┃ │       d2 ·         │
          1-1 focus, 11-11 at-risk, 12-12 faint, 29-29 faint, 46-46 faint, 55-55 focus, 57-57 frame, 68-68 faint, 78-78 frame
        | ┃   dc-a2 stops 1Δ     rack-b2 ·        rack-c2 ·     ┃ │                    │
          1-1 focus, 5-9 strong, 11-18 at-risk, 24-30 strong, 32-32 faint, 41-47 strong, 49-49 faint, 55-55 focus, 57-57 frame, 78-78 frame
        | ┃     rack-a2 ↓1Δ        b3 ·             c3 ·        ┃ │                    │
          1-1 focus, 7-13 strong, 15-17 at-risk, 29-29 faint, 46-46 faint, 55-55 focus, 57-57 frame, 78-78 frame
        | ┃       a3 ↓1Δ           b4 ·             c4 ·        ┃ │                    │
          1-1 focus, 12-14 at-risk, 29-29 faint, 46-46 faint, 55-55 focus, 57-57 frame, 78-78 frame
        | ┃       a4≈·                                          ┃ │                    │
          1-1 focus, 11-11 at-risk, 12-12 faint, 55-55 focus, 57-57 frame, 78-78 frame
        | ┗━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━━┛ ╰────────────────────╯
          1-55 focus, 57-78 frame
        |     if it fails: ↓N stops N  † no copy left  Δ risks writes  · ok  ≈ too close
          5-65 faint, 68-68 at-risk, 69-78 faint
        | ─ If virginia fails ────────────────────────────────── 4 more lines: press 3 ─
          1-1 frame, 2-20 focus, 21-54 frame, 55-77 faint, 78-78 frame
        | Service               Quorum              Then  Data
          1-7 faint, 23-28 faint, 43-46 faint, 49-52 faint
        | orders, 6 partitions  0 in sync, needs 2  down  may lose all, loses up to 30 s
          43-46 at-risk, 49-78 at-risk
        | carts                 0 up, needs 2       down  may lose all, loses up to 10 s
          43-46 at-risk, 49-78 at-risk
        | config                0 up, needs 2       down  may lose all
          43-46 at-risk, 49-60 at-risk
        | 2 more would stop, 1 would have no copy, 1 may lose writes: press 3
          1-67 at-risk
        | ─ Nothing real is touched. The file has 2 scenarios: press o. ────────────────
          1-1 frame, 3-61 faint, 63-78 frame
        | ←↑↓→ choose   K kill virginia   S fix   D shut it down   ? help   q quit
          1-4 key, 5-14 faint, 15-15 key, 16-29 faint, 33-33 key, 34-37 faint, 41-41 key, 42-54 faint, 58-58 key, 59-63 faint, 67-67 key, 68-72 faint
    - run: render '<demo>' --format cells --size 80x24 --panel groups --after 'kill zone-a'
      exit: 0
      stdout: |
        | An online shop (simulation)                   Replicas  Map  Shards  Timeline
          1-27 strong, 46-60 faint, 61-68 chosen, 69-78 faint
        |

        |  OUTAGE   2 of 5 services stop.  zone-a failed.
          1-8 stopped, 9-31 strong
        |

        | Shard     Data                Now                        Quorum
          1-5 faint, 11-14 faint, 31-33 faint, 58-63 faint
        |>sessions  may lose writes      DOWN                      1 up, needs 2
          0-0 strong selected, 1-8 chosen selected, 9-10 plain selected, 11-25 at-risk selected, 26-30 plain selected, 31-36 stopped selected, 37-57 plain selected, 58-70 stops selected, 71-78 plain selected
        | billing   may lose up to 1 s   STALE READ-ONLY           primary down
          1-7 strong, 11-28 at-risk, 31-47 stopped, 58-69 stops
        | config    safe                no spare                   2 up, needs 2
          1-6 strong, 11-14 faint, 31-38 at-risk
        | orders-0  safe                no spare                   2 in sync, needs 2
          1-8 strong, 11-14 faint, 31-38 at-risk
        | orders-1  safe                no spare                   2 in sync, needs 2
          1-8 strong, 11-14 faint, 31-38 at-risk
        | orders-2  safe                no spare                   2 in sync, needs 2
          1-8 strong, 11-14 faint, 31-38 at-risk
        | orders-3  safe                no spare                   2 in sync, needs 2
          1-8 strong, 11-14 faint, 31-38 at-risk
        | 1 of 10, 3 more below
          1-21 faint
        | ─ sessions ───────────────────────────────── lines 1 to 8 of 16: press Enter ─
          1-1 frame, 2-11 focus, 12-44 frame, 45-77 faint, 78-78 frame
        |  a2  DEAD  replica, in zone-a, which failed
          2-3 strong, 6-9 stops, 12-43 faint
        |  a4  DEAD  replica, in zone-a, which failed
          2-3 strong, 6-9 stops, 12-43 faint
        |  b2  up    replica, in rack-b1
          2-3 strong
        |  why:      only 1 of the 2 replicas needed to read or write is available
          2-5 strong
        |            recent writes may be lost: 2 of the 3 replicas that acknowledged

        |            writes are down

        |            may lose whatever b2 hadn't received: little if it was keeping up

        |  way out:  bring back zone-a
          2-9 strong
        | ─ start › kill zone-a ────────────────────────────────────────────────────────
          1-1 frame, 8-10 faint, 11-21 strong, 23-78 frame
        | ↑↓ choose   R heal zone-a   A continue without them   u undo   ? help   q quit
          1-2 key, 3-12 faint, 13-13 key, 14-25 faint, 29-29 key, 30-51 faint, 55-55 key, 56-60 faint, 64-64 key, 65-69 faint, 73-73 key, 74-78 faint
