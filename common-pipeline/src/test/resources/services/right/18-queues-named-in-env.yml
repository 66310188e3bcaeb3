microservices:
  identify:
    startup: yes
    always: yes
    env:
      RABBITMQ_URL: amqp://username:password@rabbitmq:5672/vision
      QUEUE_ORIGIN: identify-queue
      QUEUE_TO: register-queue
      QUEUE_TO_FOR_LOG: log-queue
  register:
    always: yes
    traced: yes
    env:
      RABBITMQ_URL: amqp://username:password@rabbitmq:5672/vision
      QUEUE_FROM: register-queue
      QUEUE_TO: identify-queue
  log:
    always: yes
    env:
      RABBITMQ_URL: amqp://username:password@rabbitmq:5672/vision
      QUEUE_ORIGIN: log-queue
