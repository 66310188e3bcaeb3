# error 6:1 not YAML: found unexpected end of stream
microservices:
  a:
    tag: "latest
    scale: 1
