spring:
  application.name: all-in-one
  main.banner-mode: "off"
  threads.virtual.enabled: true
  # Refusals say what is wrong, as those of each service alone do.
  mvc.problemdetails.enabled: true
server:
  address: 127.0.0.1
  port: 11080
  shutdown: graceful
  # On Kubernetes, Spring lets each private address say where a request comes from.
  forward-headers-strategy: none
management:
  server:
    address: 127.0.0.1
    port: 11090
  endpoints.web.exposure.include: health,info,loggers,prometheus,fleet
  endpoint.health:
    probes.enabled: true
    show-details: always
    group:
      # Liveness asks no other system: restarting AION mends none of them.
      liveness.include: livenessState
      startup.include: readinessState
aion:
  # Microservices of this device find the gateway that runs here.
  service-broker.kanban-addr: localhost:${aion.status-kanban.grpc.port:11010}
  service-broker.kanban-url: http://localhost:${server.port}
  # Parts of services.yml travel between send-anything and the broker that runs here.
  send-anything.broker-url: http://localhost:${server.port}
  send-anything.api-url: http://localhost:${server.port}
