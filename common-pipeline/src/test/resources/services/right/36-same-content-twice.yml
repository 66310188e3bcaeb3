# warning 8:3 'a' is given twice with the same content, first in line 5 (remove one of them)
# warning 10:5 'always' is given twice with the same content, first in line 9
microservices:
  # Two published files of the original have one like this.
  a:
    always: yes
    env: {LEVEL: info, MODE: fast}
  a: {env: {MODE: fast, LEVEL: info}, always: yes}
  b: {always: yes,
    always: yes}
