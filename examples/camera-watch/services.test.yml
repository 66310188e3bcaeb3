# `aionctl test examples/camera-watch` tests the wiring, without a model. The folder tests has the tests of the programs.
a silent camera is reported without the detector:
  given:
    - {from: camera, key: state, metadata: {state: silent}}
  expect:
    detector: []
    alert: [{from: camera, metadata: {state: silent}}]

a frame that changes the count is an alert:
  given:
    - {from: camera}
  answers:
    detector: {}
    counter: {key: changed}
  expect:
    alert: [{from: counter, key: changed}]
