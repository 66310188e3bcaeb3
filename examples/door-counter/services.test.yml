# `aionctl test examples/door-counter` tests the line and the zone, without a camera or a model.
a person who walks to the right comes in:
  given:
    - {from: eyes, metadata: {boxes: [{label: Person, score: 0.8, box: [0.32, 0.5, 0.38, 0.8]}]}}
    - {wait: 500ms}
    - {from: eyes, metadata: {boxes: [{label: Person, score: 0.8, box: [0.42, 0.5, 0.48, 0.8]}]}}
  expect:
    today: [{metadata: {door: {in: 0, out: 0}}}, {metadata: {door: {in: 1, out: 0}}}]

a person who stands on the line is not counted:
  given:
    - {from: eyes, metadata: {boxes: [{label: Person, score: 0.8, box: [0.36, 0.5, 0.42, 0.8]}]}}
    - {wait: 500ms}
    - {from: eyes, metadata: {boxes: [{label: Person, score: 0.8, box: [0.38, 0.5, 0.44, 0.8]}]}}
  expect:
    today: [{metadata: {door: {in: 0}}}, {metadata: {door: {in: 0}}}]
