# error 3:6 this value contains an alias for itself (write the value out, or check the indentation)
microservices:
  a: &a
    scale: 1
    <<: *a
