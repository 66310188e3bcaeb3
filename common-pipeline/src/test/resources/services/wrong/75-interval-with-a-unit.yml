# error 7:17 'interval: often' is not a length of time from 0s to 365d (the units are ms, s, m, h and d)
# error 8:14 'scale: 2x' is not a whole number (from 1 to 999)
# error 9:31 'every: 5ms' is not a length of time from 10ms to 1d
# error 10:32 'maxAge: 1.5s' is not a multiple of 1s
microservices:
  a: {interval: 5 min}
  b: {interval: often}
  c: {scale: 2x}
  d: {readyMade: {s7: {every: 5ms, host: plc, read: {a: MW0}}}}
  e: {readyMade: {s7: {maxAge: 1.5s, host: plc, write: {a: MW0}}}}
