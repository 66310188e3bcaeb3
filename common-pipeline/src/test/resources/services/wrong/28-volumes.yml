# error 10:9 'volumeMountPathList: /data' has no ':' between the path in the container and the path on the host
# error 11:9 has a path in the container that does not begin with '/'
# error 12:9 has a path on the host that does not begin with '/'
# error 13:9 has the propagation 'ro', which is not one of None, HostToContainer, Bidirectional; AION does not have this mode of Docker
# error 14:9 did you mean Bidirectional?
# error 15:9 has 3 ':'; at most two are allowed
microservices:
  a:
    volumeMountPathList:
      - /data
      - data:/var/data
      - /data:./here
      - /data:/var/data:ro
      - /data:/var/data:bidirectional
      - /a:/b:/c:/d
