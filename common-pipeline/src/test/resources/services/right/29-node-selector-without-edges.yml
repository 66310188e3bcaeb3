microservices:
  camera: {targetNode: worker-1, always: yes}
  a: {targetNode: worker-2, nextService: {default: [{name: b}]}}
  b: {targetNode: worker-2}
