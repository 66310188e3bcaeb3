# Who may call what inside a namespace. Microservices are free: their ports are their own affair. Without a network plugin
# that enforces policies (k3s's and Calico do, plain flannel does not) these say what should be, and no more.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: aion-services
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/component: service
  policyTypes: [Ingress]
  ingress:
    - from:
        - podSelector: {}
      ports:
        - port: http
          protocol: TCP
        - port: grpc
          protocol: TCP
        - port: device
          protocol: TCP
        - port: original
          protocol: TCP
        - port: sweeper
          protocol: TCP
        - port: forward
          protocol: TCP
    # The AIONs of the cluster's other nodes. Only those that have joined get further than their first word.
    - from:
        - namespaceSelector:
            matchLabels:
              app.kubernetes.io/part-of: aion
      ports:
        - port: device
          protocol: TCP
    # The service broker asks each pod for its health.
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/name: aion-servicebroker
      ports:
        - port: actuator
          protocol: TCP
---
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: aion-rabbitmq
spec:
  podSelector:
    matchLabels:
      app.kubernetes.io/name: rabbitmq
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector: {}
      ports:
        - port: amqp
          protocol: TCP
    - from:
        - podSelector:
            matchLabels:
              app.kubernetes.io/component: service
      ports:
        - port: management
          protocol: TCP
---
# Microservices need no password for either: those of the original find none in REDIS_HOST and MONGO_URL.
apiVersion: networking.k8s.io/v1
kind: NetworkPolicy
metadata:
  name: aion-stores
spec:
  podSelector:
    matchExpressions:
      - {key: app.kubernetes.io/name, operator: In, values: [redis-cluster, mongo]}
  policyTypes: [Ingress, Egress]
  ingress:
    - from:
        - podSelector: {}
      ports:
        - port: redis
          protocol: TCP
        - port: mongo
          protocol: TCP
