# warning 2:1 the file has no microservice, so none runs
deviceName: device-001
microservices: {}
