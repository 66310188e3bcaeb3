# `aionctl test examples/host-watch` runs the real load-watch on made-up readings.
a usual reading is recorded, and is no alert:
  given:
    - {from: host-sensor, number: 2, metadata: {rates: {disk.written: 4096}}}
  expect:
    recorder: [{from: load-watch, metadata: {rates: {disk.written: 4096}}}]
    alert-report: []

a processor that is suddenly busy is an alert:
  given:
    - {from: host-sensor, metadata: {rates: {cpu.busy: 0.05}}, every: 100ms, for: 1m}
    - {from: host-sensor, metadata: {rates: {cpu.busy: 0.95}}}
  expect:
    alert-report: [{key: alert, metadata: {unusual: {cpu.busy: {value: 0.95}}}}]
