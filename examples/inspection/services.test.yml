# aionctl test. `answers` stands in for the camera and the model.
each part gets one verdict under its own number:
  given:
    - {from: plc, metadata: {ready: true, part: 7, product: 1}}
    - {from: plc, metadata: {ready: true, part: 7, product: 1}}
    - {from: plc, metadata: {ready: false, part: 8, product: 1}}
    - {from: plc, metadata: {ready: true, part: 8, product: 1}}
  answers:
    camera: {metadata: {camera: camera_1}}
    inspect: {metadata: {good: false, score: 2.5}}
  expect:
    plc: [{metadata: {good: false, judged: 7}}, {metadata: {good: false, judged: 8}}]
    parts: [{metadata: {part: 7}}, {metadata: {part: 8}}]
