microservices:
  camera:
    readyMade: {camera: {url: parts.avi, every: 1s}}
    nextService: {default: [{name: drop}]}
  drop:
    inMemory: yes
    startup: yes
    always: yes
    command: ["@CLONE@/.run/ready-made/environment/bin/python", -c, "import aion; aion.run(lambda work: None)"]
    env: {PYTHONPATH: "@CLONE@/clients/python/src"}
