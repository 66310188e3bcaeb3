# error 6:32 '***' is what AION shows in place of a secret, not the secret itself (write the real value
# error 10:20 '***' is what AION shows in place of a secret
# error 11:21 '***' is what AION shows in place of a secret
devices:
  far:
    {addr: 10.0.0.1, password: '***'}
microservices:
  a:
    env:
      DB_PASSWORD: "***"
      RABBITMQ_URL: amqp://***@rabbitmq:5672/x
      STARS: "***"
