# error 7:9 two volumes are mounted at '/data'
# error 8:9 the path on the host '/var/../etc' contains '..'
microservices:
  a:
    volumeMountPathList:
      - /data:/var/a
      - /data:/var/b
      - /up:/var/../etc
