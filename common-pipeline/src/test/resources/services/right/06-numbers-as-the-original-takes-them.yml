microservices:
  a: {scale: 2.0, interval: 1e3}
  b: {interval: 60_000}
  c: {interval: 0x3E8}
