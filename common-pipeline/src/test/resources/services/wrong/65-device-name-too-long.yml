# error 3:3 the device's name is too long: the binding key of its queue has 264 bytes, RabbitMQ allows 255 (each '.' counts as three bytes)
devices:
  a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a.a: {addr: 10.0.0.1}
microservices:
  a: {}
