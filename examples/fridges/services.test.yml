# aionctl test. `given` stands in for the sources; `expect` lists all that a microservice receives, and only the fields that matter.
a warm fridge mails the staff, and then the manager:
  given:
    - &limit {from: limits, metadata: {fridge: f07, label: Meat 1, most: 4}}
    - {from: sensors, metadata: {mqtt: &temp {levels: {fridge: f07, what: temp}}, body: 8}, every: 1m, for: 30m}
    - {from: sensors, metadata: {mqtt: *temp, body: 2}}
  expect:
    staff: [{key: raised, metadata: {alarm: {text: Meat 1 has 8 °C}}}, {key: cleared}]
    manager: [{metadata: {alarm: {text: Nobody has looked after Meat 1}}}]

Seen is in the journal, and spares the manager:
  given:
    - {from: warm, key: raised, metadata: {fridge: f07, alarm: {state: raised, text: Too warm, since: "2026-01-01T00:00:00Z"}}}
    - {wait: 5m}
    - {from: warm, key: seen, metadata: {fridge: f07, alarm: {state: seen, text: Too warm, user: night-shift}}}
    - {wait: 30m}
  expect:
    journal: [{key: raised}, {key: seen}]
    manager: []

defrosting is no alarm:
  given:
    - *limit
    - {from: sensors, metadata: {mqtt: {levels: {fridge: f07, what: defrost}}, body: true}}
    - {from: sensors, metadata: {mqtt: *temp, body: 8}, every: 1m, for: 30m}
  expect:
    staff: []

a silent fridge is an alarm:
  given:
    - *limit
    - {from: sensors, metadata: {mqtt: *temp, body: 2}}
    - {wait: 16m}
  expect:
    staff: [{key: raised, metadata: {alarm: {text: Meat 1 sends no values}}}]

a fridge without a limit is an alarm, until it has one:
  given:
    - {from: sensors, metadata: {mqtt: *temp, body: 7}, every: 30s, for: 2m}
    - *limit
    - {from: sensors, metadata: {mqtt: *temp, body: 2}}
  expect:
    staff: [{key: raised, metadata: {alarm: {text: f07 has no limit in limits.csv}}}, {key: cleared}]

only changes are stored, and the day ends at local midnight:
  start: 2026-07-01T23:55:00+02:00
  given:
    - *limit
    - {from: sensors, metadata: {mqtt: *temp, body: 2}}
    - {from: sensors, metadata: {mqtt: *temp, body: 2.25}}
    - {from: sensors, metadata: {mqtt: *temp, body: 2.5}}
    - {wait: 10m}
  expect:
    readings: [{metadata: {temp: 2}}, {metadata: {temp: 2.5}}]
    days: [{metadata: {window: {day: "2026-07-01"}, temp: {min: 2, mean: 2.25, max: 2.5}}}]
