# error 9:14 'network: nodeport' is not one of ClusterIP, NodePort (did you mean NodePort?)
# error 11:15 'port: 0' is not a whole number from 1 to 65535
# error 12:15 'port: 70000' is not
# error 13:9 a port has no 'port'
# error 14:19 'protocol: tcp' is not one of TCP, UDP, SCTP (did you mean TCP?)
# error 15:27 'port: http' is not a whole number
microservices:
  a:
    network: nodeport
    ports:
      - port: 0
      - port: 70000
      - name: web
        protocol: tcp
      - {name: web, port: http}
