# A whole plant, without code: 50 PLCs with 100 tags, each with its limits. docs/guides/plant.md explains it.
microservices:
  plcs:
    readyMade:
      modbus:
        machines: plcs.csv
        read: tags.csv
        deadband: 0                    # sends only the tags that have moved; tags.csv says by how much
    nextService:
      default: [{name: limits}, {name: history}]
      offline: [{name: away}, {name: history}]
      online: [{name: away}]
  limits:                              # a row without a machine holds for all of them
    readyMade: {alarm: {by: machine.name, limits: limits.csv}}
    nextService: &journal {default: [{name: journal}], seen: [{name: journal}]}
  away:
    readyMade: {alarm: {by: machine.name, when: $exists(machine.offline), text: "{machine.name} does not answer"}}
    nextService: *journal
  history:                             # about 2 million rows an hour
    whenFull: dropOldest               # alarms matter more
    readyMade:
      sql: {url: "sqlite:$(AION_SERVICES_DIR)/plant.db", table: history, perTag: yes, columns: {plc: "{machine.name}"}, keep: 1h}
  journal:
    readyMade:
      sql: {url: "sqlite:$(AION_SERVICES_DIR)/alarms.db", table: journal, keep: 90d, columns: {event: "{alarm.state}", alarm: "{alarm.text}", person: "{alarm.user?}", reason: "{alarm.reason?}"}}
  events:
    readyMade:
      sql: {url: "sqlite:$(AION_SERVICES_DIR)/alarms.db", query: "select kanban_time as time, event, alarm, person, reason from journal where instr(alarm, {text}) order by time desc"}
  frequent:
    readyMade:
      sql: {url: "sqlite:$(AION_SERVICES_DIR)/alarms.db", query: "select alarm, count(*) as times from journal where event = 'raised' and datetime(kanban_time) > datetime('now', '-8 hours') group by alarm order by times desc"}
  simulator:                           # stands in for the PLCs. Remove it for real ones
    command: [python3, -uB, $(AION_SERVICES_DIR)/simulator/main.py]
    startup: yes
    always: yes
    withoutKanban: yes
    fromFolder: yes

pages:
  plant:
    port: 8100
    access: open
    title: Plant
    show:
      - rows: machine.name             # those with an alarm first
        label: PLC
        show:
          - {curve: plcs.temperature1, label: Temperature 1, unit: °C, decimals: 1}
          - {value: plcs.pressure1, label: Pressure 1, unit: bar, decimals: 2}
          - {value: plcs.speed1, label: Speed 1, unit: /min}
          - {alarms: [limits, away]}
          - {tags: plcs}               # each tag gets a trend, and each alarm opens it
      - {lookup: events, label: Alarm journal, fields: {text: PLC or tag}}
      - {lookup: frequent, label: Most frequent alarms of the last 8 hours}
