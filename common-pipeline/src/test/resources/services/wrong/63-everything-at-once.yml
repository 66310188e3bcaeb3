# error 10:8 'debug: maybe' is not yes or no
# error 13:5 unknown key 'adr' in a device (did you mean addr?)
# error 17:12 'scale: 0' is not
# error 18:5 unknown key 'comand' in a microservice (did you mean command?)
# error 21:17 'wach' is the next service of 'sensor' but is not defined in 'microservices' (did you mean watch?)
# error 24:19 'recorder' is on the device 'device-003', which is not in 'devices' (did you mean device-002?)
# error 27:27 'volumeMountPathList: /data' has no ':'
# warning 28:5 unknown key 'favouriteColour' in a microservice; it has no effect
deviceName: device-001
debug: maybe
devices:
  device-002:
    adr: 192.168.0.12
microservices:
  sensor:
    startup: yes
    scale: 0
    comand: [run]
    nextService:
      default:
        - name: wach
      far:
        - name: recorder
          device: device-003
  watch:
    scale: 3
    volumeMountPathList: [/data]
    favouriteColour: blue
