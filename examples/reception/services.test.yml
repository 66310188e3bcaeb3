# `aionctl test examples/reception` tests the wiring. The folder e2e tests the desk in a browser.
the answer to the page goes to no chat, and the message does:
  given:
    - {from: reception}
    - {from: reception, key: message, metadata: {name: Sales}}
  expect:
    message: [{metadata: {name: Sales}}]
