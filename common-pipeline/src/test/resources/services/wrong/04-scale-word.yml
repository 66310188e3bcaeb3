# error 4:12 'scale: two' is not a whole number (from 1 to 999)
microservices:
  sensor:
    scale: two
