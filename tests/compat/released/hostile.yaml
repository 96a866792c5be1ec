faultline: 1
title: "a\e]52;c;aGk=\a\r\n::error::forged\u202E\u200B\x9b"
topology:
  "a\e[31m": {}
  "b\n::error::x": {}
  "c\u202Ed": {}
  "e\u200Bf": {}
  "g\x85h": {}
  "i/j": {}
  ok: {}
services:
  "s\r": {groups: {"g\x9b31m": [ok]}}
  t: {system: "no\e[2Jsuch", groups: {g: ["o\u2066k"]}}
"un\e[1mknown": 1
