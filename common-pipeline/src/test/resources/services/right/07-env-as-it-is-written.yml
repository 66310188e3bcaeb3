microservices:
  a:
    env:
      PORT: 3306
      VERSION: 1.10
      OCTAL: 0755
      ANSWER: yes
      OTHER: "no"
      EMPTY:
      QUOTED: "a: b # c"
      DATE: 2024-01-01
      JSON: '{"a": [1, 2]}'
      TEXT: |
        two
        lines
      HASH: a#b
      WITH.DOT-AND-DASH: 1
      DB_PASSWORD: ${secret:mysql-password}
      URL: amqp://user:${secret:rabbit.password}@rabbitmq:5672/x
