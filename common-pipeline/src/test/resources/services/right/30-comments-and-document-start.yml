%YAML 1.1
---
# the line's own file
microservices: # all of them
  a: # one
    startup: yes # at boot
...
