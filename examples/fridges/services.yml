# The cold chain of a shop, without code. A further fridge is a row in limits.csv. docs/guides/fridges.md explains it.
timeZone: Europe/Berlin                # for each cron, and for times in mails
microservices:
  sensors:                             # shop/f07/temp, shop/f07/door, shop/f07/defrost
    readyMade: {mqtt: {url: "mqtt://$(AION_HOST_SIMULATOR):1884", subscribe: ["shop/{fridge}/{what}"]}}
    nextService: {default: [{name: with-door}]}
  with-door:
    readyMade:
      compute:
        by: mqtt.levels.fridge         # for each value of 'by', 'keep' remembers fields for the kanban that lack them
        keep: {door: false, defrost: false}
        set:
          fridge: mqtt.levels.fridge
          door: "mqtt.levels.what = 'door' ? body : door"
          defrost: "mqtt.levels.what = 'defrost' ? body : defrost"
        key: mqtt.levels.what
    nextService: {temp: [{name: fridge}], default: []}
  limits:                              # fridge,label,most
    readyMade: {folder: {path: $(AION_SERVICES_DIR), pattern: limits.csv, format: csv}}
    nextService: {default: [{name: fridge}]}
  fridge:
    readyMade: {compute: {by: fridge, keep: {label: Unknown fridge, most: null}, where: $exists(body), set: {temp: body}}}
    nextService: {default: [{name: warm}, {name: silent}, {name: no-limit}, {name: changed}, {name: day}]}

  warm:
    readyMade:
      alarm: {by: fridge, when: most != null and temp > most and $not(door or defrost), for: 10m, until: most = null or temp <= most - 0.5, text: "{label} has {temp} °C"}
    nextService:
      default: [{name: journal}, {name: staff}, {name: unseen}]
      seen: [{name: journal}, {name: unseen}]          # Seen is a kanban, with alarm.user. Sent only if named, like 'offline'
  unseen:                              # an escalation is an alarm on an alarm
    readyMade: {alarm: {by: fridge, when: alarm.state = 'raised', for: 15m, text: "Nobody has looked after {label}"}}
    nextService: {raised: [{name: journal}, {name: manager}], cleared: []}
  silent:
    readyMade: {alarm: {by: fridge, silence: 15m, priority: low, text: "{label} sends no values"}}
    nextService: {default: [{name: journal}, {name: staff}], seen: [{name: journal}]}
  no-limit:                            # 'warm' can't judge such a fridge
    readyMade: {alarm: {by: fridge, when: $type(most) != 'number', for: 1m, text: "{fridge} has no limit in limits.csv"}}
    nextService: {default: [{name: journal}, {name: staff}], seen: [{name: journal}]}
  staff:
    readyMade:
      mail: &mail {host: $(AION_HOST_SIMULATOR), port: 2525, security: none, from: aion@example.com, to: [staff@example.com], subject: "{alarm.state}: {alarm.text}", text: "Since {alarm.since}", gather: 1m}
  manager:
    readyMade: {mail: {<<: *mail, to: [manager@example.com]}}
  journal:
    readyMade:
      sql: {url: &db "sqlite:$(AION_SERVICES_DIR)/shop.db", table: journal, columns: {fridge: "{fridge}", text: "{alarm.text}", state: "{alarm.state}", who: "{alarm.user?}"}}

  changed:                             # only a change of half a degree is stored
    readyMade: {compute: {by: fridge, keep: {stored: null}, where: stored = null or $abs(temp - stored) >= 0.5, set: {stored: temp}}}
    nextService: {default: [{name: readings}]}
  readings:
    readyMade: {sql: {url: *db, table: readings, columns: {fridge: "{fridge}", temp: "{temp}"}}}
  day:
    readyMade: {window: {cron: "0 0 * * *", by: fridge, fields: {temp: [min, mean, max]}}}
    nextService: {default: [{name: days}]}
  days:
    readyMade:
      sql: {url: *db, table: days, key: [day, fridge], columns: {day: "{window.day}", fridge: "{fridge}", least: "{temp.min}", mean: "{temp.mean}", most: "{temp.max}"}}

  # Stands in for the sensors, their broker and the mail server. Remove it for real ones.
  simulator:
    command: [python3, -uB, $(AION_SERVICES_DIR)/simulator/main.py]
    startup: yes
    always: yes
    withoutKanban: yes
    fromFolder: yes                    # on Kubernetes, it needs no image
    ports: [{port: 1884}, {port: 2525}]

pages:
  fridges:
    port: 8100
    nodePort: 30811                    # on Kubernetes, for all who reach a node
    access: open                       # with 'screen', people sign in, and the journal has their names
    title: Fridges
    show:
      - rows: fridge                   # one for each value of this field, those with an alarm first
        show:
          - {value: fridge.label, label: Fridge}
          - {curve: fridge.temp, label: Now, unit: °C, decimals: 1}
          - {value: fridge.most, label: Limit, unit: °C}
          - {value: with-door.door, label: Door open}
          - {value: with-door.defrost, label: Defrost}
          - {tags: fridge}             # trends, and each past alarm's value and limit
          - {alarms: [warm, silent, no-limit]}   # with a Seen for each, and one for all
