microservices:
  camera:
    readyMade: {camera: {url: parts.avi, every: 1s}}
    nextService: {default: [{name: drop}]}
  drop:
    inMemory: yes
    readyMade: {compute: {where: at < 0}}
