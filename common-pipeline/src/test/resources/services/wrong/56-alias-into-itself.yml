# error 4:18 this value contains an alias that refers to the value itself
microservices:
  a:
    nextService: &n
      default: *n
