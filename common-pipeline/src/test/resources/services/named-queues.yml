# As users of the original write it: microservices name their own queues in env. Nobody reads two of them.
microservices:
  label-reader-kube:
    startup: yes
    always: yes
    scale: 1
    env:
      RABBITMQ_URL: amqp://username:password@rabbitmq:5672/warehouse
      QUEUE_ORIGIN: label-reader-kube-queue
      QUEUE_TO: unread-labels-queue
      QUEUE_TO_FOR_LOG: audit-queue
  parcel-scale-kube:
    startup: yes
    always: yes
    env:
      RABBITMQ_URL: amqp://username:password@rabbitmq:5672/warehouse
      QUEUE_ORIGIN: parcel-scale-kube-queue
      QUEUE_TO: parcel-table-kube-queue
  parcel-table-kube:
    startup: yes
    always: yes
    env:
      MYSQL_HOST: mysql
      MYSQL_PORT: 3306
      RABBITMQ_URL: amqp://username:password@rabbitmq:5672/warehouse
      QUEUE_ORIGIN: parcel-table-kube-queue
  dock-screen:
    startup: yes
    always: yes
    network: NodePort
    ports:
      - {name: screen, protocol: TCP, port: 3000, nodePort: 30051}
