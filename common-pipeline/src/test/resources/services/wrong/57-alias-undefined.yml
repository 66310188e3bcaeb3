# error 5:15 not YAML: unexpected character found .(46) (a text that begins with '*' needs quotes)
microservices:
  a:
    env:
      FILES: *.txt
