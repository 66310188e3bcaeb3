# warning 6:38 'b' runs on this node and 'c' on node 'worker-1': AION can't pass kanban between nodes
deviceName: master
microservices:
  a: {targetNode: master, nextService: {default: [{name: b}]}}
  d: {nextService: {default: [{name: a}]}}
  b: {nextService: {default: [{name: c}]}}
  c: {targetNode: worker-1}
