# warning 9:20 'ORDER_QUEUE' looks like a queue name, but AION neither creates nor monitors that queue (if the queue is on RabbitMQ, also put its name in QUEUE_ORIGIN or QUEUE_TO_...)
# warning 10:23 'RMQ_QUEUE_FROM' looks like a queue name, but AION neither creates nor monitors that queue (also set RMQ_ADDRESS, RMQ_PORT, RMQ_USER, RMQ_PASS and RMQ_VHOST)
# warning 13:25 'far' is a 'nextService' target, but AION can't deliver kanban to a queue on another RabbitMQ (use the host 'rabbitmq' for this device's RabbitMQ)
# warning 15:15 'sap' is a 'nextService' target, but with 'interval' it receives kanban only if a run lasts longer than 15 s (use 'always: yes' instead of 'interval')
microservices:
  a:
    nextService: {default: [{name: far}, {name: sap}]}
    env:
      ORDER_QUEUE: orders
      RMQ_QUEUE_FROM: products
      QUEUE_SIZE: large
  far:
    env: {RABBITMQ_URL: "amqp://u:p@cloud.example.com/v", QUEUE_ORIGIN: in, INPUT_QUEUE: in}
  sap:
    interval: 60000
    env: {RMQ_USER: u, RMQ_PASS: p, RMQ_ADDRESS: rabbitmq, RMQ_QUEUE_FROM: in, RMQ_SESSION_CONTROL_QUEUE: replies}
