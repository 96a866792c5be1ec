# docs/dev/importers.md describes the keys.
title: NetBox
may_be_partial: "devices sites feeds table"
about: devices with their site, location and rack; mostly as --topology for what runs on them
shapes:
  devices: /api/dcim/devices/
  sites: /api/dcim/sites/
  feeds: /api/dcim/power-feeds/
  table: the table of devices
refused:
  panels: "these are panels without their feeds: /api/dcim/power-feeds/ says which racks hang on which"
without:
  sites: /api/dcim/devices/
  feeds: /api/dcim/devices/
pages:
  devices.json: "curl -sS -H 'Authorization: Token TOKEN' 'https://HOST/api/dcim/devices/?role=server&limit=1000&offset={}'"
how: |
  curl -sS -H 'Authorization: Token TOKEN' 'https://HOST/api/dcim/devices/?role=server&limit=1000' > devices.json
  faultline import topics.txt --topology devices.json -o cluster.yaml

  'role=server' leaves out patch panels and power strips. A list of more than 1000 has several pages. This gets all:
    url='https://HOST/api/dcim/devices/?role=server&limit=1000'
    while [ "$url" != null ] && page=$(curl -fsS -H 'Authorization: Token TOKEN' "$url"); do
      printf '%s\n' "$page"; url=$(printf '%s' "$page" | jq -r .next)
    done > devices.json
  The CSV export of the table of devices also works. Optional, and with the same loop if they are long:
    curl -s -H 'Authorization: Token TOKEN' 'https://HOST/api/dcim/sites/?limit=1000' > sites.json    regions
    curl -s -H 'Authorization: Token TOKEN' 'https://HOST/api/dcim/power-feeds/?limit=1000' > feeds.json
  With feeds.json, the racks of a power panel fail together if they have no other panel:
    faultline import topics.txt --topology devices.json --topology feeds.json -o cluster.yaml

  Not imported: failures of all panels of a rack, the chassis of blades, and nested locations.
