deviceName: device-001
microservices:
  sensor:
    startup: yes
