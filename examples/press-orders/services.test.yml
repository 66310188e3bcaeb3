# `aionctl test examples/press-orders` tests the wiring. No ready-made runs, so nothing reaches the office or the press.
an order goes to the press, and only its result is confirmed:
  given:
    - {from: orders, metadata: {ManufacturingOrder: "1000001", TotalQuantity: 120, ProductionUnit: PC}}
    - {from: results, metadata: {order: "1000001", good: 117, scrap: 3, unit: PC}}
  expect:
    to-press: [{metadata: {ManufacturingOrder: "1000001"}}]
    confirmations: [{metadata: {good: 117, scrap: 3}}]
