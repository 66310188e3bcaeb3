# error 4:12 'scale: 1.5' is not a whole number from 1 to 999
microservices:
  sensor:
    scale: 1.5
