# The table of cases in docs/reference/requirements.md

- name: objectives-table
  why: The manual once contradicted the program about rpo. This reads each row from the page, so neither can change alone.
  shell: |
    page=${0%/*}/../../docs/reference/requirements.md
    sed -n '/^# cases.yaml/,/^```/p' "$page" | sed '/,$/{N; s/\n */ /;}' >example
    sed -n '/^| Service | Keys |/,/^$/p' "$page" | grep '^| ' | tail -n +2 | tr -d '`' | sed 's/ *| */|/g' >rows
    [ -s rows ] || fail 'the page has no table of cases'
    # More cases, which the page's rules settle without a row.
    cat >>rows <<'END'
    |auto|survive: [zone]|FL202|no|
    |auto|survive: [zone], may_lose: 1m|passes|no|
    |auto|survive: [zone], rpo: 1m, rto: 1m|passes|no|
    |auto|survive: [zone], may_lose: 1m, rto: 10s|FL302|no|
    |auto|survive: [zone], may_lose: 10s, rpo: 1m|FL202|no|
    |auto|survive: {writes: [zone]}|passes|no|
    |auto|survive: {writes: [zone], data: [zone]}, may_lose: 1m|passes|no|
    |auto|rpo: 1m|FL410|no|
    |manual|survive: [zone], rpo: 1m|FL201|no|
    |manual|survive: [zone], rto: 1h|FL202|no|
    |manual|survive: [zone], may_lose: 1m, rto: 1h|passes|no|
    |manual|survive: [zone], may_lose: all|FL201|no|
    |files|survive: {data: [zone]}|FL202|no|
    |files|survive: {data: [zone]}, rpo: 24h, rto: 8h|passes|no|
    END
    while IFS='|' read -r _ service keys check can _; do
      sed -n -e '1,/^services:/p' -e "/^  $service:/s/}\$/, $keys}/p" example >case.yaml
      got=$(faultline check --fail-on=warning --format gcc case.yaml >"$out" && echo passes ||
        sed -nE 's/.* (error|warning): .*\[(FL[0-9]+)\]$/\2/p' "$out" | sort -u | xargs)
      [ "$got" = "$check" ] || fail "$service with $keys: check gives '$got', not '$check'"
      if [ "$can" = yes ]; then run 0 can case.yaml kill a; else run 1 can case.yaml kill a; fi
      says "^$can: a can"
    done <rows

- name: objectives-table-times
  why: The comments in the page's example give these times and losses, and its rows depend on them.
  shell: |
    sed -n '/^# cases.yaml/,/^```/p' "${0%/*}/../../docs/reference/requirements.md" |
      sed -e '$d' -e 's/}$/, survive: [zone], rpo: 24h, rto: 8h}/' >cases.yaml
    run 0 check cases.yaml
    says 'auto .*up to 30 s, pauses 40 s'
    says 'manual .*31 min 30 s, .*up to 5 s'
    says 'files .*4 h 35 min, .*up to 24 h'
