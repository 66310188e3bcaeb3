# `aionctl test examples/workers/all.yml` runs the file as if one device had all its microservices.
what a press has judged reaches the office:
  given:
    - {from: host-sensor, metadata: {rates: {cpu.busy: 0.05}}}
  answers:
    load-watch: {}
  expect:
    recorder: [{from: load-watch}]
