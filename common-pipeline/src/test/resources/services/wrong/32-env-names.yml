# error 8:7 the name '1ST' in 'env' begins with a digit
# error 9:7 the name 'A B' in 'env' is not the name of an environment variable
# error 10:7 the name 'A=B' in 'env' is not
# error 11:7 the name '' in 'env' is empty
microservices:
  a:
    env:
      1ST: x
      A B: x
      A=B: x
      "": x
