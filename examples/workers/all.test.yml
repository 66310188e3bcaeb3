# `aionctl test examples/workers/all.yml` runs the file as if one device had all its microservices.
a reading of a press passes its load-watch, and reaches the office:
  given:
    - {from: host-sensor, metadata: {rates: {cpu.busy: 0.05}}}
  expect:
    recorder: [{from: load-watch, key: default, metadata: {rates: {cpu.busy: 0.05}}}]
