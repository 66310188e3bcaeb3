# `aionctl test examples/two-devices/edge-2.yml` runs the real load-watch. Its readings come from the other device.
a processor that is suddenly busy is an alert for the other device:
  given:
    - {to: load-watch, metadata: {rates: {cpu.busy: 0.05}}, every: 100ms, for: 1m}
    - {to: load-watch, metadata: {rates: {cpu.busy: 0.95}}}
  expect:
    edge-1/alert-report: [{key: alert, metadata: {unusual: {cpu.busy: {value: 0.95}}}}]
