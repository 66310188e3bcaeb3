# warning 8:17 no microservice of the file reads the queue 'b-queu' (did you mean b-queue?)
# warning 9:23 no microservice of the file reads the queue 'c-queue' (a queue of that name is read in the virtual host 'two', but this microservice writes to the virtual host 'one')
# warning 10:22 no microservice of the file reads the queue 'somewhere-else' (its messages wait until a microservice sets QUEUE_ORIGIN to this queue)
microservices:
  a:
    env:
      RABBITMQ_URL: amqp://u:p@rabbitmq:5672/one
      QUEUE_TO: b-queu
      QUEUE_TO_OTHER: c-queue
      QUEUE_TO_NONE: somewhere-else
  b:
    env: {RABBITMQ_URL: "amqp://u:p@rabbitmq:5672/one", QUEUE_ORIGIN: b-queue}
  c:
    env: {RABBITMQ_URL: "amqp://u:p@rabbitmq:5672/two", QUEUE_ORIGIN: c-queue}
