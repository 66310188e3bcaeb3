microservices:
  sensor:
  watch: {}
