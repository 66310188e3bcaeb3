# Six packers with their orders, stops and OEE, without code. docs/guides/line.md explains it.
timeZone: Europe/Berlin                # for each cron, and for times in mails
microservices:
  m1:
    readyMade:
      modbus: &packer
        host: $(AION_HOST_SIMULATOR)
        port: 5021
        read: {code: 40001 UINT, good: 40002 UINT, bad: 40003 UINT, grams: 40004 UINT * 0.1}
    nextService: &next {default: [{name: reading}], offline: [{name: reading}]}
  m2: {readyMade: {modbus: {<<: *packer, port: 5022}}, nextService: *next}
  m3: {readyMade: {modbus: {<<: *packer, port: 5023}}, nextService: *next}
  m4: {readyMade: {modbus: {<<: *packer, port: 5024}}, nextService: *next}
  m5: {readyMade: {modbus: {<<: *packer, port: 5025}}, nextService: *next}
  m6: {readyMade: {modbus: {<<: *packer, port: 5026}}, nextService: *next}
  reading:
    readyMade: {compute: {set: {packer: $sender}}}
    nextService: {default: [{name: line}]}

  recipes:                             # product,least,most,perMinute
    readyMade: {folder: {path: $(AION_SERVICES_DIR), pattern: recipes.csv, format: csv}}
    nextService: {default: [{name: with-recipe}]}
  scanner:                             # a barcode reader, which sends lines such as m1;004711;oats-500
    readyMade: {lines: {host: $(AION_HOST_SIMULATOR), port: 5030, pattern: "(?<packer>.+);(?<order>.+);(?<product>.+)"}}
    nextService: {default: [{name: with-recipe}]}
  with-recipe:
    readyMade:
      # For each value of 'by', 'keep' remembers these fields (before 'where', and again after 'set'),
      # and gives them to each kanban that lacks them. They begin with the values written here.
      compute: {by: product, keep: {least: null, most: null, perMinute: null}, where: $exists(order)}
    nextService: {default: [{name: line}]}
  line:                                # each reading, with its order, its limits and the reason of a stop
    readyMade:
      compute:
        by: packer
        keep: {order: null, least: null, most: null, perMinute: null, reason: Stopped, lastGood: null}
        where: $exists(code)
        set:
          reason: "code = 1 ? 'Stopped' : reason"      # a start forgets the reason
          state: "code = 1 ? 'Running' : code = 0 ? 'Idle' : code = null ? 'Offline' : reason"
          made: "good != null and lastGood != null and good > lastGood ? good - lastGood : 0"
          ideal: "perMinute ? made * 60 / perMinute : 0"   # the seconds that their own recipe gives these packs
          lastGood: "good != null ? good : lastGood"
    nextService: {default: [{name: stopped}, {name: weight}, {name: shift}]}

  stopped:
    readyMade: {alarm: {by: packer, when: code != 1, for: 30s, text: "{packer} has stopped"}}
  weight:
    readyMade:
      alarm: {by: packer, when: code = 1 and most != null and (grams < least or grams > most), for: 5s, text: "{packer} fills {grams} g"}

  shift:
    readyMade:
      window:
        cron: &shifts "0 6,14,22 * * *"
        soFar: 10s                     # for the screen
        empty: yes                     # a packer that is away has a row too
        by: packer
        fields: {state: [seconds], good: [increase], bad: [increase], made: [sum], ideal: [sum], perMinute: [timeMean]}
        counterBits: {good: 16, bad: 16}
    nextService: {default: [{name: oee}], soFar: [{name: oee}]}
  oee:                                 # the ideal time of the good packs, against the time in which they were counted
    readyMade:
      compute:
        set:
          perPack: "made.sum > 0 ? ideal.sum / made.sum : 0"   # 'made' only weighs: 'increase' knows of overflows
          measured: "good.increaseSeconds ?? $sum([0, state.seconds.*])"
          row.packer: packer
          row.oee: "perMinute.timeMean ? $round(100 * good.increase * perPack / measured) : null"
          row.good: good.increase
          row.bad: bad.increase
          row.seconds: state.seconds
        key: "window.open ? 'soFar' : 'default'"
    nextService: {default: [{name: all-packers}], soFar: []}
  all-packers:
    readyMade: {window: {cron: *shifts, wait: 1m, fields: {row: [list]}}}   # all values, as a list
    nextService: {default: [{name: report}]}
  report:
    readyMade:
      mail: {host: $(AION_HOST_SIMULATOR), port: 2525, security: none, from: aion@example.com, to: [plant@example.com],
             subject: "Shift from {window.start}", table: row.list}   # a table in the mail, and attached as CSV

  # Stands in for the packers, the scanner and the mail server. Remove it for real ones.
  simulator:
    command: [python3, -uB, $(AION_SERVICES_DIR)/simulator/main.py]
    startup: yes
    always: yes
    withoutKanban: yes
    fromFolder: yes                    # on Kubernetes, it needs no image
    ports: [{port: 5021}, {port: 5022}, {port: 5023}, {port: 5024}, {port: 5025}, {port: 5026}, {port: 5030}, {port: 2525}]

pages:
  andon:
    port: 8100
    nodePort: 30812                    # on Kubernetes, for all who reach a node
    access: open
    title: Packaging line
    show:
      - tiles: packer                  # one for each value of this field. Its controls send that value too
        show:
          - {alarms: [stopped, weight]}                # they colour the tile
          - {value: line.state}
          - {value: line.order, label: Order}
          - {value: oee.row.oee, label: Shift OEE, unit: "%"}
          - {curve: line.grams, label: Weight, unit: g, decimals: 0}
          - {button: Jam, send: {line: {reason: Jam}}}
          - {button: No material, send: {line: {reason: No material}}}
          - {button: Changeover, send: {line: {reason: Changeover}}}
          - {button: Cleaning, send: {line: {reason: Cleaning}}}
