# error 10:17 'interval: 60s' is not a whole number (it is in milliseconds: write 60000)
# error 11:17 (it is in milliseconds: write 300000)
# error 12:17 (it is in milliseconds: write 1500)
# error 13:17 (it is in milliseconds: write 500)
# error 14:17 (it is in milliseconds: write 7200000)
# error 15:17 'interval: often' is not a whole number (it is in milliseconds, and at most a year)
# error 16:17 'interval: 60s'
# error 17:14 'scale: 2x' is not a whole number (from 1 to 999)
microservices:
  a: {interval: 60s}
  b: {interval: 5 min}
  c: {interval: 1.5 seconds}
  d: {interval: 500ms}
  e: {interval: 2h}
  f: {interval: often}
  g: {interval: "60s"}
  h: {scale: 2x}
