deviceName:
debug:
devices:
microservices:
  a:
    command:
    env:
    nextService:
    ports: []
    volumeMountPathList:
    resources:
    interval: ~
  b:
    nextService:
      default:
