microservices:
  a: {always: yes}
---
# the end
