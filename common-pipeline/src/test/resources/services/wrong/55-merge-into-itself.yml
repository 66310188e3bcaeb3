# error 3:6 this value contains an alias that refers to the value itself (replace the alias with a value, or check the indentation)
microservices:
  a: &a
    scale: 1
    <<: *a
