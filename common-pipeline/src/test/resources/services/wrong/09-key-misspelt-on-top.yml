# error 3:1 unknown key 'devicename' in the file (did you mean deviceName?)
# error 4:1 unknown key 'microservice' in the file (did you mean microservices?)
devicename: device-001
microservice:
  sensor:
    startup: yes
