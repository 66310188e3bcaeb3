# error 7:21 'amq.mine' begins with 'amq.', which RabbitMQ reserves
# error 8:17 the queue name in 'QUEUE_TO' has 256 bytes; RabbitMQ allows 255
# warning 8:17 no microservice of the file reads the queue
microservices:
  a:
    env:
      QUEUE_ORIGIN: amq.mine
      QUEUE_TO: qqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqqq
