# error 4:1 a second document begins here, but a file may have only one
microservices:
  a:
---
microservices:
  b:
