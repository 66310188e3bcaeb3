# error 4:12 'scale' is a list, but must be a whole number from 1 to 999
microservices:
  sensor:
    scale: [1, 2]
