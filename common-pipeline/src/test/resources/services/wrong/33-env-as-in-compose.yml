# error 5:7 'env' is a list, but must be a mapping of names to values (as in: LOG_LEVEL: debug)
microservices:
  a:
    env:
      - LEVEL=debug
