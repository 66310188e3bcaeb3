# error 4:8 the byte 0xFC here is not UTF-8 (save the file as UTF-8)
microservices:
  a:
    # fü
