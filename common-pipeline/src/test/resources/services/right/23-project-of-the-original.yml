deviceName: edge-01
debug: yes
devices:
  edge-02:
    addr: 192.168.11.22
    aionHome: /var/lib/aion
microservices:
  control-yaskawa-robot-r:
    command: ["./control-yaskawa-robot-r"]
    startup: yes
    always: yes
    scale: 1
    env:
      MY_NODE_NAME: edge-01
      ROBOT_IP: 192.168.0.33
      INTERVAL: 100
    nextService:
      default:
        - name: transmit-files
          device: edge-02
    volumeMountPathList:
      - /etc/robot:/var/lib/aion/config/robot
    privileged: yes
  check-multiple-camera-connection-kube:
    scale: 1
    always: yes
    multiple: no
    env:
      CAMERA: /dev/video0
    nextService:
      default:
        - name: capture-image-from-video
      key_1:
        - name: capture-image-from-video
          pattern: n
        - name: log-writer
          pattern: "0"
    volumeMountPathList:
      - /dev:/dev:HostToContainer
  capture-image-from-video:
    resources:
      limits:
        memory: 1Gi
        cpu: 1500m
  log-writer:
    network: NodePort
    ports:
      - name: log
        protocol: UDP
        port: 514
        nodePort: 30514
