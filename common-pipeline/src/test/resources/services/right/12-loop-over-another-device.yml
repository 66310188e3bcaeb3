devices:
  far: {addr: far.example.com}
microservices:
  a: {nextService: {default: [{name: b}]}}
  b: {nextService: {default: [{name: a, device: far}]}}
