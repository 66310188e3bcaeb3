# error 4:12 'scale: 100000' is not a whole number from 1 to 999
microservices:
  sensor:
    scale: 100000
