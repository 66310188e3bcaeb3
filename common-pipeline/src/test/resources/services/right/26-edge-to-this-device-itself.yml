# warning 4:3 'here' is the name of this device (deviceName), so its entry in 'devices' has no effect
deviceName: here
devices:
  here: {addr: localhost}
microservices:
  a: {nextService: {default: [{name: b, device: here}]}}
  b:
