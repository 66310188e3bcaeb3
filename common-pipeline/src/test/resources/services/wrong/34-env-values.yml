# error 8:13 'LIST' is a list, but must be a text
# error 9:12 'MAP' is a mapping, but must be
# error 10:12 contains a NUL character
# error 11:20 'DB_PASSWORD' has a '${secret...' without a valid name (as in: ${secret:mysql-password})
microservices:
  a:
    env:
      LIST: [1, 2]
      MAP: {a: 1}
      NUL: "a\0b"
      DB_PASSWORD: ${secret:}
