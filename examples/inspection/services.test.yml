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

a part without a picture has a row:
  given: [{from: plc, metadata: {ready: true, part: 7, product: 1, taken: 6}}]
  expect:
    parts: [{metadata: {part: 7, verdict: none}}]

a part is listed as good only when the PLC has taken that verdict:
  given:
    - {from: plc, metadata: {ready: true, part: 7, product: 1, taken: 6}}
    - {wait: 1s}
    - {from: plc, metadata: {ready: false, part: 7, product: 1, taken: 7}}
    - {from: plc, metadata: {ready: true, part: 8, product: 1, taken: 7}}
    - {wait: 6s}
    - {from: plc, metadata: {ready: false, part: 8, product: 1, taken: 7}}
  answers:
    camera: {metadata: {camera: camera_1}}
    inspect: {metadata: {good: true, score: 1.1}}
  expect:
    parts:
      - {metadata: {part: 7, verdict: none, began: "2026-01-01T00:00:00.000Z"}}
      - {metadata: {part: 7, verdict: not taken by the PLC}}
      - {metadata: {part: 7, verdict: good, score: 1.1, began: "2026-01-01T00:00:00.000Z"}}
      - {metadata: {part: 8, verdict: none}}
      - {metadata: {part: 8, verdict: not taken by the PLC}}
      - {metadata: {part: 8, verdict: not taken by the PLC}}
