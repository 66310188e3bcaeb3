# `aionctl test examples/reception` runs the program `reception` on these. The folder e2e tests the desk with its camera in a browser.
the chosen person gets one message, and the end of the visit sends none:
  given:
    - {to: reception, metadata: {name: Kenji Sato}}
    - {to: reception, metadata: {}}
  expect:
    message: [{key: message, metadata: {name: Kenji Sato, mail: kenji@example.com}}]

a visitor can reach only those of people.json, and only at their own address:
  given:
    - {to: reception, metadata: {name: Somebody Else, mail: else@example.org}}
    - {to: reception, metadata: {name: [Anna Berg]}}
    - {to: reception, metadata: {name: Anna Berg, mail: else@example.org}}
  expect:
    message: [{metadata: {name: Anna Berg, mail: anna@example.com}}]

guests gets the frames, and no name of a guest reaches the chat:
  given:
    - {from: notice, metadata: {noticed: true}}
    - {from: guests, key: greeting, metadata: {guest: First Guest}}
    - {from: notice, key: frame}
  answers:
    guests: {key: greeting, metadata: {guest: First Guest}}
  expect:
    guests: [{key: frame}]
    message: []
