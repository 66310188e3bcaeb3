# Watches a camera: finds people and cars, counts them, and tells when their number has changed.
#
#   camera ──> detector ──> counter ──changed──> alert
#      └─────────silent, or there again────────────┘
#
# `make run SERVICES=examples/camera-watch/services.yml` starts it. README.md has all settings.
deviceName: this-machine

microservices:
  camera:
    startup: yes
    always: yes
    command: [./run, camera]
    env:
      CAMERA: files/sample.mp4        # your own: a file, /dev/video0, rtsp://...
      FRAMES_PER_SECOND: 5
      AION_PAYLOAD_KEEP: 300          # seconds in the cache, for a frame that nobody handles; less if the cache is full
      AION_PAYLOAD_IN_CACHE: 16777216 # bytes; a frame that is larger goes through the disk
    personalData: {keep: 24h}         # docs/operating/personal-data.md says what goes then
    nextService:
      default:
        - name: detector
      state:
        - name: alert

  detector:
    always: yes
    command: [./run, detector]
    env:
      MODEL: files/ssd-mobilenet-v2.tflite    # your own: YOLO, PeopleNet or TrafficCamNet as .onnx
    personalData: {keep: 24h}
    nextService:
      default:
        - name: counter

  counter:                            # shows the latest frame at http://127.0.0.1:11088/
    always: yes
    command: [./run, counter]
    env:
      COUNT: person, car              # with `car` alone, passers-by raise no alert
      MOMENT_SECONDS: 3               # a change that is shorter is none
    personalData: {keep: 24h}
    nextService:
      changed:
        - name: alert

  alert:                              # writes pictures into AION_HOME/Data/alert_1/alerts
    always: yes
    command: [./run, alert]
    personalData: {keep: 7d, folders: [alerts]}
