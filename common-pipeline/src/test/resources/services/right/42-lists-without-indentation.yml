microservices:
  intake:
    readyMade:
      webhook:
        listen: 8080
    nextService:
      default:
      - name: history
        pattern: "0"
      alert:
      - name: history
      - name: report
      done: []
    fast: yes
  history:
    env:
      PATH: /usr/bin
    readyMade:
      sql:
        url: sqlite:/tmp/readings.db
        columns:
          press: "{press}"
          load: "{load}"
        table: readings
    resources:
      limits:
        memory: 128Mi
      requests:
        cpu: 100m
    personalData:
      folders:
      - frames
      keep: 12h
  report:
    command:
    - python3
    - report.py
    ports:
    - port: 3000
      name: web
    network: ClusterIP
    always: yes
