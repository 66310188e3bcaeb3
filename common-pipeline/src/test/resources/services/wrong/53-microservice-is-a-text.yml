# error 4:6 'a' is a single value, but must be a mapping with the keys of a microservice
# error 5:6 'b' is a list, but must be a mapping with the keys of a microservice
microservices:
  a: yes
  b: [scale]
