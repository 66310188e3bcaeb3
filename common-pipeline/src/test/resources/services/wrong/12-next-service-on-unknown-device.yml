# error 11:19 'recorder' is on the device 'device-02', which is not in 'devices' (did you mean device-002?)
deviceName: device-001
devices:
  device-002:
    addr: 192.168.0.12
microservices:
  sensor:
    nextService:
      default:
        - name: recorder
          device: device-02
