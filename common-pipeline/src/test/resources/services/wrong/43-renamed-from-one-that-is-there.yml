# error 6:18 'renamedFrom: old' refers to a microservice that is still in the file
# error 10:18 'renamedFrom: gone' is also set for 'third'
microservices:
  old:
  new:
    renamedFrom: old
  third:
    renamedFrom: gone
  fourth:
    renamedFrom: gone
