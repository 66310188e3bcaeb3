# The pipeline that the page is tested on: the example of `make run`, and two services that fail.
deviceName: press-line-2

microservices:
  host-sensor:
    startup: yes
    always: yes
    scale: 2
    directoryPath: host-watch
    command: [java, -Xmx24m, -XX:+UseSerialGC, -XX:TieredStopAtLevel=1, -cp, "*", io.aion.examples.hostwatch.HostSensor]
    nextService:
      default:
        - name: load-watch

  load-watch:
    always: yes
    scale: 2
    directoryPath: host-watch
    command: [java, -Xmx24m, -XX:+UseSerialGC, -XX:TieredStopAtLevel=1, -cp, "*", io.aion.examples.hostwatch.LoadWatch]
    nextService:
      default:
        - name: recorder
          pattern: "0"
      alert:
        - name: alert-report
          pattern: "0"

  recorder:
    always: yes
    directoryPath: host-watch
    command: [java, -Xmx24m, -XX:+UseSerialGC, -XX:TieredStopAtLevel=1, -cp, "*", io.aion.examples.hostwatch.Recorder]

  alert-report:
    directoryPath: host-watch
    command: [java, -Xmx24m, -XX:+UseSerialGC, -XX:TieredStopAtLevel=1, -cp, "*", io.aion.examples.hostwatch.AlertReport]

  label-reader:             # exits repeatedly
    always: yes
    withoutKanban: yes
    env:
      MODEL: /models/labels.onnx
    command: [sh, -c, 'echo "loading $MODEL"; echo "ERROR no such file: $MODEL" >&2; exit 1']

  label-check:              # fails on each kanban, so that all move to the dead-letter queue
    scale: 2
    command: [sh, -c, 'echo "this kanban has no label" >&2; exit 1']

  camera:                   # takes a picture for each kanban that it receives
    nextService:
      default:
        - name: recorder
    command: [java, -Xmx48m, -XX:+UseSerialGC, -XX:TieredStopAtLevel=1, -cp, "../host-watch/*", Camera.java]

  disk-report:
    interval: 600000
    withoutKanban: yes
    command: [sh, -c, "df -h --output=avail,pcent ."]
