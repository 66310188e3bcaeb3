# error 3:5 a key must be a text, not a list
microservices:
  ? [a, b]
  : {scale: 1}
