# warning 8:5 'aionPort' has no effect without 'addr' (add 'addr', or remove 'aionPort' if 'edge-9' opens the connection)
deviceName: head
devices:
  edge-7: {}
  edge-8:
  edge-9:
    username: aion
    aionPort: 12012
microservices:
  orders: {nextService: {default: [{name: press, device: edge-7}, {name: press, device: edge-8}]}}
