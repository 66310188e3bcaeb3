# The last revision: what runs takes no kanban, so that those that wait stay.
deviceName: press-1
devices:
  press-2: {addr: 192.0.2.7}
microservices:
  camera:
    always: yes
    command: [sleep, "1000000"]
    env: {EXPOSURE_MS: 20}
    nextService:
      default: [{name: archive}]
      alert: [{name: archive}, {name: report}]
      away: [{name: report, device: press-2}]
  sorter:
    always: yes
    command: [sleep, "1000000"]
    nextService:
      good: [{name: archive}]
  archive:
    always: yes
    command: [sleep, "1000000"]
  report: {}
  gauge:
    always: yes
    command: [sleep, "1000000"]
    nextService:
      default: [{name: too-high}, {name: per-minute}]
  too-high:
    readyMade: {alarm: {when: bar > 180}}
    nextService: {default: [{name: results}]}
  per-minute:
    readyMade: {window: {every: 1m, wait: 5m, fields: {bar: [max, count]}}}
    nextService: {default: [{name: results}]}
  results: {}
pages:
  press:
    port: 13081
    show: [{curve: gauge.bar}]
