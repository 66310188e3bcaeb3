# warning 14:7 'maxInstances' has an effect only with 'multiple: yes'
# warning 14:34 'interval: 50' is in milliseconds, so the program probably cannot start and finish within one interval
# warning 15:30 'interval' has no effect with 'always: yes'
# warning 16:27 'c' has 'withoutKanban: yes', so 'nextService' has no effect
# warning 17:7 'traced' has no effect without a QUEUE_TO in 'env'
# warning 17:30 'interval: 0' means no interval
# warning 18:36 'nodePort' has an effect only with 'network: NodePort'
# warning 18:36 nodePort 8080 is not within 30000 to 32767
# warning 18:66 'Bidirectional' needs 'privileged: yes' on Kubernetes
# warning 19:65 with 'scale: 2', all instances would use nodePort 30080
# warning 20:51 'priority' applies only to kanban that go to another device
# warning 21:27 'fast' has no effect with 'withoutKanban: yes'
microservices:
  a: {maxInstances: 2, interval: 50}
  b: {always: yes, interval: 5000}
  c: {withoutKanban: yes, nextService: {default: [{name: b}]}}
  d: {traced: yes, interval: 0}
  e: {ports: [{port: 80, nodePort: 8080}], volumeMountPathList: ["/a:/b:Bidirectional"]}
  f: {network: NodePort, scale: 2, ports: [{port: 80, nodePort: 30080}]}
  g: {nextService: {default: [{name: a, priority: high}]}}
  h: {withoutKanban: yes, fast: yes}
