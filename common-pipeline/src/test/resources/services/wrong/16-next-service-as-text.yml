# error 5:17 'default' is a single value, but must be a mapping with the keys of a next service (as in: name: ...)
microservices:
  sensor:
    nextService:
      default: [watch]
  watch:
