# error 9:26 is not an amount of memory: write the unit without B
# error 9:38 'cpu: lots' is not an amount of CPU (as in: 500m)
# error 10:24 'memory: -1Gi' is negative
# error 13:26 'b' requests 2Gi memory but is limited to 512Mi
# error 13:36 'b' requests 600m cpu but is limited to 0.5
microservices:
  a:
    resources:
      requests: {memory: 512MB, cpu: lots}
      limits: {memory: -1Gi}
  b:
    resources:
      requests: {memory: 2Gi, cpu: 600m}
      limits: {memory: 512Mi, cpu: 0.5}
