# error 5:14 'command' is a single value, but must be a list (as in: ["python3", "main.py"])
# error 9:8 an entry of 'command' is empty
microservices:
  a:
    command: python3 main.py
  b:
    command:
      - python3
      -
