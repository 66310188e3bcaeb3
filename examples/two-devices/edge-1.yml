# The first of two devices: measures, and is told when the second one finds something unusual. docs/operating/devices.md shows how to run and join both.
#
#   edge-1: host-sensor ──────────> edge-2: load-watch ──default──> recorder
#   edge-1: alert-report <──alert───────────────┘
#   edge-1: outbox ───────────────> edge-2: recorder          with files
deviceName: edge-1

devices:
  edge-2:
    addr: 127.0.0.1
    aionPort: 12012           # with `make run PORTS=12000`

microservices:
  host-sensor:                # of examples/host-watch, as all programs here
    startup: yes
    always: yes
    directoryPath: host-watch
    command: [java, -Xmx24m, -XX:+UseSerialGC, -XX:TieredStopAtLevel=1, -cp, "*", io.aion.examples.hostwatch.HostSensor]
    nextService:
      default:
        - name: load-watch
          device: edge-2

  outbox:                     # passes on whatever it is sent, with its files
    always: yes
    directoryPath: host-watch
    command: [java, -Xmx24m, -XX:+UseSerialGC, -XX:TieredStopAtLevel=1, -cp, "*", io.aion.examples.hostwatch.LoadWatch]
    nextService:
      default:
        - name: recorder
          device: edge-2

  alert-report:               # started by a kanban, handles what waits, ends
    directoryPath: host-watch
    command: [java, -Xmx24m, -XX:+UseSerialGC, -XX:TieredStopAtLevel=1, -cp, "*", io.aion.examples.hostwatch.AlertReport]
