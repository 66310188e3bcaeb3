# error 6:15 'interval: -5' is not a whole number from 0 to 31536000000 (the unit is milliseconds
# error 8:15 'interval: 99999999999999' is not
# error 10:15 'interval: 10y' is not a length of time
microservices:
  a:
    interval: -5
  b:
    interval: 99999999999999
  c:
    interval: 10y
