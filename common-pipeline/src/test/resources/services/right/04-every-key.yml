deviceName: device-001
debug: no
devices:
  device-002:
    addr: 192.168.0.12
    sshPort: 22
    username: aion
    password: secret
    aionHome: /var/lib/aion
    aionPort: 11012
    maxRate: 500K
    values: {plc: 10.0.4.2}
    allow: [sensor]
    publicKey: MFkwEwYHKoZIzj0CAQ==
microservices:
  sensor:
    command: [python3, -u, main.py]
    startup: yes
    always: yes
    scale: 2
    multiple: no
    env:
      LEVEL: debug
    nextService:
      default:
        - name: watch
          pattern: n
      far:
        - name: watch
          pattern: "0"
          device: device-002
          priority: high
    ports:
      - name: web
        protocol: TCP
        port: 8080
    network: ClusterIP
    tag: "1.2"
    position: Runtime
    directoryPath: sensors/one
    volumeMountPathList:
      - /dev:/dev
      - /data:/var/lib/aion/Data/shared:Bidirectional
    privileged: yes
    serviceAccount: controller
    withoutKanban: no
    resources:
      requests: {memory: 64Mi, cpu: 100m}
      limits: {memory: 128Mi, cpu: 1}
    runtimeClass: nvidia
    gpu: 1
    supplementalGroups: [104]
    order: strict
    fast: yes
    inMemory: yes
    cycle: 2.5ms
    onTime: 99.9%
    renamedFrom: probe
    stopTimeout: 2m
    whenFull: dropOldest
    personalData: {keep: 12h, folders: [frames, day/raw/], metadata: [person.id]}
  watch:
    scale: 2
    multiple: yes
    always: yes
    minInstances: 2
    maxInstances: 8
  clock:
    interval: 60000
  screen:
    position: UI
    startup: yes
    withoutKanban: yes
    network: NodePort
    ports: [{name: ui, port: 3000, nodePort: 30040}]
    targetNode: worker-1
timeZone: Asia/Tokyo
