# warning 7:3 the name 'vision.v2' does not work on Kubernetes
# warning 11:3 the name 'Store_1' does not work on Kubernetes
deviceName: line.3_cell-A
devices:
  line.4: {addr: "fe80::1"}
microservices:
  vision.v2:
    nextService:
      ok.*.#: [{name: Store_1}]
      正常: [{name: vision.v2, device: line.4}]
  Store_1:
