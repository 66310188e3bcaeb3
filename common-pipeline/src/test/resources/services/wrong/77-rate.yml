# error 4:14 'maxRate' is less than 1K a second
devices:
  a:
    maxRate: 0K
microservices:
  s: {command: [x]}
