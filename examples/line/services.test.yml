# aionctl test. `given` stands in for the sources; `expect` lists all that a microservice receives, and only the fields that matter.
a reading gets the order and the limits of its own packer:
  given:
    - &recipe {from: recipes, metadata: {product: oats-500, least: 495, most: 510, perMinute: 60}}
    - &order {from: scanner, metadata: {packer: m1, order: "004711", product: oats-500}}
    - {wait: 1s}
    - {from: m1, metadata: &running {code: 1, good: 0, bad: 0, grams: 502}}
    - {from: m2, metadata: *running}
  expect:
    weight: [{metadata: {packer: m1, order: "004711", most: 510}}, {metadata: {packer: m2, order: null, most: null}}]

a stop keeps its reason until the packer runs again:
  given:
    - &fault {from: m1, metadata: {code: 2, good: 0, bad: 0, grams: 0}}
    - {wait: 1s}
    - {to: line, metadata: {packer: m1, reason: Jam}}
    - {wait: 1s}
    - *fault
    - {from: m1, metadata: *running}
    - *fault
    - {from: m1, key: offline, metadata: {code: null, good: null, bad: null, grams: null}}
  expect:
    stopped:
      - {metadata: {state: Stopped}}
      - {metadata: {state: Jam}}
      - {metadata: {state: Running}}
      - {metadata: {state: Stopped}}
      - {metadata: {state: Offline}}

a packer without an order has no OEE:
  start: 2026-03-02T13:58:00+01:00
  given: [{from: m2, metadata: *running, every: 10s, for: 2m}, {wait: 5m}]
  expect:
    report: [{metadata: {row: {list: [{packer: m2, oee: null}]}}}]

one report for a shift of six hours' work, although the counter overflows:
  start: 2026-03-02T05:59:00+01:00
  given:
    - *recipe
    - *order
    - {wait: 1m}
    - {from: m1, metadata: {code: 1, good: 43940, bad: 0, grams: 502}, every: 1m, for: 3h}
    - {from: m1, metadata: {code: 1, good: 65530, bad: 0, grams: 502}, every: 1m, for: 3h}
    - {from: m1, metadata: {code: 2, good: 4, bad: 12, grams: 0}, every: 1m, for: 2h}
    - {wait: 5m}
  expect:
    report: [{metadata: {row: {list: [{packer: m1, oee: 75, good: 21600, bad: 12, seconds: {Running: 21600, Stopped: 7200}}]}}}]

each product counts with its own speed:
  start: 2026-03-02T05:59:00+01:00
  given:
    - *recipe
    - {from: recipes, metadata: {product: muesli-750, least: 742, most: 765, perMinute: 40}}
    - *order
    - {wait: 1m}
    - {from: m1, metadata: {code: 1, good: 0, bad: 0, grams: 502}, every: 1m, for: 4h}
    - {from: m1, metadata: {code: 1, good: 14400, bad: 0, grams: 502}}
    - {from: scanner, metadata: {packer: m1, order: "2", product: muesli-750}}
    - {from: m1, metadata: {code: 2, good: 14400, bad: 0, grams: 0}, every: 1m, for: 4h}
    - {wait: 5m}
  expect:
    report: [{metadata: {row: {list: [{oee: 50}]}}}]

a packer that is away when AION starts has a row:
  start: 2026-03-02T13:59:30+01:00
  given:
    - *recipe
    - *order
    - {wait: 1s}
    - &away {from: m1, key: offline, metadata: {code: null, good: null, bad: null, grams: null}}
    - {wait: 5m}
  expect:
    report: [{metadata: {row: {list: [{packer: m1}]}}}]

a packer that is away for a whole shift has a row:
  start: 2026-03-02T13:58:00+01:00
  given:
    - *away
    - {from: m2, metadata: {code: 1, good: 0, bad: 0, grams: 502}, every: 1m, for: 482m}
    - {wait: 5m}
  expect:
    report:
      - {metadata: {row: {list: [{packer: m1}, {packer: m2}]}}}
      - {metadata: {row: {list: [{packer: m1}, {packer: m2}]}}}
