# error 6:11 a next service has no 'name'
microservices:
  sensor:
    nextService:
      default:
        - pattern: n
  watch:
