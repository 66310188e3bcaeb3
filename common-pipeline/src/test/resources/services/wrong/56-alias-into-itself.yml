# error 4:18 this value contains an alias for itself
microservices:
  a:
    nextService: &n
      default: *n
