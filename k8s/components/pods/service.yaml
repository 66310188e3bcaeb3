# What AION's own services have in common beyond that.
- op: add
  path: /spec/replicas
  value: 1
- op: add
  path: /spec/revisionHistoryLimit
  value: 3
- op: add
  path: /spec/strategy
  value: {type: Recreate}
- op: add
  path: /spec/template/spec/terminationGracePeriodSeconds
  value: 40
- op: add
  path: /spec/template/spec/containers/0/envFrom
  # Settings of the user, who makes them; what stands in `env` counts before them.
  value: [{configMapRef: {name: aion-settings, optional: true}}, {secretRef: {name: aion-settings, optional: true}}]
- op: add
  path: /spec/template/spec/containers/0/startupProbe
  # A start takes 4 to 10 s on two cores, and minutes where the machine has much else to do. To end it then would make all of them
  # begin anew, and take even longer; so it has 15 min.
  value: {httpGet: {path: /actuator/health/startup, port: actuator}, periodSeconds: 2, timeoutSeconds: 5, failureThreshold: 450}
- op: add
  path: /spec/template/spec/containers/0/livenessProbe
  # Asks no other system: a restart mends none of them.
  value: {httpGet: {path: /actuator/health/liveness, port: actuator}, periodSeconds: 10, timeoutSeconds: 5, failureThreshold: 6}
- op: add
  path: /spec/template/spec/containers/0/readinessProbe
  value: {httpGet: {path: /actuator/health/readiness, port: actuator}, periodSeconds: 5, timeoutSeconds: 5}
# RabbitMQ before what else a service connects to: components/tls changes these two.
- op: add
  path: /spec/template/spec/containers/0/env/0
  value: {name: AION_RABBITMQ_URL, valueFrom: {secretKeyRef: {name: aion-rabbitmq, key: url}}}
- op: add
  path: /spec/template/spec/containers/0/env/1
  value: {name: AION_RABBITMQ_MANAGEMENT_URL, valueFrom: {secretKeyRef: {name: aion-rabbitmq, key: management-url}}}
# For /actuator/info.
- op: add
  path: /spec/template/spec/containers/0/env/-
  value: {name: INFO_POD, valueFrom: {fieldRef: {fieldPath: metadata.name}}}
- op: add
  path: /spec/template/spec/containers/0/env/-
  value: {name: INFO_NODE, valueFrom: {fieldRef: {fieldPath: spec.nodeName}}}
