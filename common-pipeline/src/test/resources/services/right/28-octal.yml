# warning 3:22 'port: 0120' is octal and means 80 (write it without the leading 0)
microservices:
  a: {ports: [{port: 0120}]}
