# error 3:11 not YAML: mapping values are not allowed here
microservices:
  a: scale: 1
