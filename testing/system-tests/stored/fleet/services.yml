# The master's file. `run` has the counterparts on these two ports.
deviceName: office
microservices:
  press:
    targetNode: press-*
    startup: yes
    always: yes
    command: [./press/run]
    env:
      PASSWORD: ${secret:plc}
  scans:
    readyMade:
      folder: {path: in, settle: 100}
    nextService:
      default: [{name: history}]
  orders:
    readyMade:
      odata: {url: "http://127.0.0.1:10301/plant", read: Orders, every: 1, changes: yes}
    nextService:
      default: [{name: history}]
  history:
    readyMade:
      sql:
        url: sqlite:history.db
        table: seen
        columns: {name: "{name}", size: "{size}"}
  cloud:
    readyMade:
      mqtt: {url: "mqtt://127.0.0.1:10302", subscribe: [plant/+/orders]}
    nextService:
      default: [{name: history}]
  scada:
    readyMade:
      sparkplug:
        url: mqtt://127.0.0.1:10302
        group: plant
        node: line-1
        metrics: [{name: Size, field: size}]
