# error 3:7 the character U+0007 is not allowed in YAML
microservices:
  a: ""
