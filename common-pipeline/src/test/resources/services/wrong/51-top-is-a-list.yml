# error 1:1 this is no services.yml: it is a list
- microservices
