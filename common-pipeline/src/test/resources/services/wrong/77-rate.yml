# error 4:14 'maxRate' is less than 1K per second
devices:
  a:
    maxRate: 0K
microservices:
  s: {command: [x]}
