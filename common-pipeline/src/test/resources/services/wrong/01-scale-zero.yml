# error 4:12 'scale: 0' is not a whole number from 1 to 999 (instance numbers have at most three digits)
microservices:
  sensor:
    scale: 0
