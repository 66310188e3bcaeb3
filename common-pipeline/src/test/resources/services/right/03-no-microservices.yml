# warning 2:1 the file defines no microservices, so nothing will run
deviceName: device-001
microservices: {}
