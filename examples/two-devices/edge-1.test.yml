# `aionctl test examples/two-devices/edge-1.yml`. A receiver on another device is called DEVICE/NAME.
a reading leaves for the other device:
  given:
    - {from: host-sensor, metadata: {rates: {cpu.busy: 0.05}}}
  expect:
    edge-2/load-watch: [{metadata: {rates: {cpu.busy: 0.05}}}]
    edge-2/recorder: []
