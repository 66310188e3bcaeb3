# What the master starts with: only its name. docs/operating/workers.md shows how to go on.
deviceName: office
microservices: {}
