# warning 5:15 'command' has all its words in one entry, so AION looks for a program with such a name (write one entry
# warning 7:9 'command' has all its words in one entry
microservices:
  a:
    command: [python3 main.py]
  b: {command: [
        "./run --fast"]}
  c: {command: ["./my programs/run"]}
  d: {command: [sh, -c, "echo a b"]}
