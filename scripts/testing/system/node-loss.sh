# shellcheck shell=bash
# Tests the component `cluster` when the node `worker` fails. The servers and a PLC run in another namespace on the node `master`, and the mail server
# runs outside the cluster. Sourced by scripts/system-test after git.sh.

alarm_limit=${AION_ALARM_LIMIT:-60}
mail_port=18025

the_plant_brings_its_servers() {
  local image password
  password=$(random 16)
  for image in $(service_images) aion-ready-made; do quietly "$cluster/load" "$images/$image.tar"; done
  quietly k create namespace plant
  quietly k -n plant create configmap plc --from-file="$here/testing/system/counting_plc.py" --from-file="$here/testing/system/take_readings.py"
  quietly k -n plant apply -f - <<Y
apiVersion: v1
kind: Pod
metadata: {name: servers}
spec:
  nodeName: master
  volumes: [{name: plc, configMap: {name: plc}}]
  containers:
    - name: rabbitmq
      image: rabbitmq:4.3-management
      env:
        - {name: RABBITMQ_DEFAULT_USER, value: aion}
        - {name: RABBITMQ_DEFAULT_PASS, value: "$password"}
        - {name: RABBITMQ_DEFAULT_VHOST, value: prj}
        # The heartbeat that AION asks of a RabbitMQ with several nodes.
        - {name: RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS, value: -rabbit heartbeat 5}
      readinessProbe: {tcpSocket: {port: 5672}, periodSeconds: 2}
    - {name: redis, image: "redis:8.2", command: [redis-server, --protected-mode, "no", --appendonly, "yes"]}
    - name: mongo
      image: $ferretdb_image
      env: [{name: FERRETDB_HANDLER, value: sqlite}, {name: FERRETDB_SQLITE_URL, value: "file:/state/"}, {name: FERRETDB_TELEMETRY, value: disable}]
    - name: plc
      image: $(sed 's/.*"image":"\([^"]*\)".*/\1/' "$images/aion-ready-made.json")
      command: [python3, /plc/counting_plc.py]
      env: [{name: RABBITMQ_URL, value: "amqp://aion:$password@localhost/prj"}, {name: PYTHONWARNINGS, value: "ignore::DeprecationWarning"}]
      volumeMounts: [{name: plc, mountPath: /plc}]
Y
  quietly k -n plant wait --for=condition=Ready pod/servers --timeout="${folder_limit}s"
  a_claim_on "$work/claim"
  quietly k create secret generic aion-rabbitmq --from-literal="url=amqp://aion:$password@$(plant):5672/prj" \
    --from-literal="management-url=http://aion:$password@$(plant):15672"
  quietly k create secret generic aion-redis --from-literal="url=redis://$(plant):6379/1"
  # The mail server exits when the test deletes its output file.
  # shellcheck disable=SC2094 # the server only checks that the file exists
  PYTHONPATH=$project/examples/fridges/simulator python3 -uB -c 'import asyncio, os, sys, mail_server
mail_server.ADDRESS, mail_server.PORT = sys.argv[1], int(sys.argv[2])
async def serve():
    await mail_server.start()
    while os.path.exists(sys.argv[3]):
        await asyncio.sleep(1)
asyncio.run(serve())' "$(own_address)" "$mail_port" "$work/mails" >"$work/mails" 2>&1 &
}
# Prints the address at which pods reach this machine, which also runs the API server.
own_address() { k -n default get endpointslice kubernetes -o 'jsonpath={.endpoints[0].addresses[0]}'; }
plant() { k -n plant get pod servers -o 'jsonpath={.status.podIP}'; }

aion_starts_on_two_nodes() {
  quietly aion build-master HOST=worker WITH=cluster
  refused aion apply-master
  has "$output" aion-mongodb
  quietly k create secret generic aion-mongodb --from-literal="url=mongodb://$(plant):27017/aion"
  quietly aion apply-master
  lacks "$(cat "$work/said")" "would violate"
  same "$(nodes_of app.kubernetes.io/name=aion-statuskanban) $(nodes_of "$brokers")" "master worker master worker"
}

# Kubernetes can't run microservices with _ in their names, so the test reads their three queues itself.
numbered_readings_feed_a_total_and_an_alarm() {
  quietly ctl apply -f - <<Y
trouble: {to: on-call}
microservices:
  press:
    readyMade: {modbus: {host: $(plant), port: 5020, every: 200, read: {n: 40001 DINT}}}
    nextService: {default: [{name: sum}, {name: odd}, {name: rare}, {name: all_readings}], offline: []}
  valve:
    readyMade: {modbus: {host: $(plant), port: 5020, write: {speed: 40005 INT}}}
  sum:
    readyMade: {compute: {keep: {total: 0}, set: {total: total + n}}}
    nextService: {default: [{name: all_totals}]}
  odd:
    readyMade: {alarm: {when: n % 2 = 1}}
    nextService: {raised: [{name: all_alarms}], cleared: []}
  rare:
    readyMade: {alarm: {when: n % 10 = 0, text: Rare}}
    nextService: {raised: [{name: on-call}], cleared: []}
  on-call:
    readyMade:
      mail: {host: $(own_address), port: $mail_port, security: none, from: aion@example.com, to: [on-call@example.com],
             subject: "{alarm.state}: {alarm.text} {n?}", text: "{trouble.reason?}"}
  all_readings: {always: yes}
  all_totals: {always: yes}
  all_alarms: {always: yes}
Y
  soon alarm_follows 0
  soon mail_follows 0
}

# The worst case: the node has both Leases, the health alerts, and the connectors that read, mail and write.
the_worker_runs_everything() {
  local label
  for label in aion.io/acts aion.io/runs-rules aion.io/service=press aion.io/service=on-call; do
    soon all_pods_are_ready
    [ "$(nodes_of "$label")" = worker ] || quietly k delete pod -l "$label"
    soon runs_on worker "$label"
  done
  soon all_pods_are_ready
  runs_on worker aion.io/service=valve || bad "$(k get pods -o wide)"
  runs_on worker app.kubernetes.io/name=aion-sendanything || bad "$(k get pods -o wide)"
  soon alarm_follows "$(last_reading)"
  soon mail_follows "$(last_reading)"
}

alarms_are_back_within_a_minute_of_a_power_cut() { survives kill; }
alarms_are_back_within_a_minute_of_a_network_cut() { survives unplug; }
survives() { # ACTION OF THE NODE
  local since last
  since=$(now)
  quietly "$cluster/node" worker "$1"
  last=$(last_reading)
  until_true "$folder_limit" runs_on master aion.io/runs-rules || bad "$(k get pods -o wide --show-labels)"
  told "until the other status-kanban runs the rules" "$since"
  until_true "$folder_limit" runs_on master aion.io/service=press || bad "$(k get pods -o wide)" "$(k logs -l aion.io/acts --tail=20)"
  told "until the connector has a pod on the other node" "$since"
  until_true "$folder_limit" alarm_follows "$last" || bad "$(k get pods -o wide)" "$(k logs -l aion.io/runs-rules --tail=20)"
  told "until a new reading raises an alarm" "$since"
  until_true "$folder_limit" mail_follows "$last" || bad "$(k get pods -o wide)" "$(k logs -l aion.io/service=on-call --tail=20)"
  told "until the mail server has that alarm" "$since"
  [ $(($(now) - since)) -le $((alarm_limit * 1000)) ] || bad "that is more than $alarm_limit s"
  soon service_has_an_alarm
  soon node_is worker Unknown
  same "$(nodes_of aion.io/service=valve)" worker
}

one_mail_names_the_node_and_what_waits() {
  soon grep -q 'raised: .*node worker is down' "$work/mails"
  has "$(grep -A1 'node worker is down' "$work/mails")" "fencing: valve, "
  has "$(grep -A1 'node worker is down' "$work/mails")" aion-sendanything
}

# The kubelet is cut off, so it can't delete the pod. It has restarted the container instead, so a log after 0.log exists.
the_old_mail_has_ended_itself() {
  has "$(on worker sh -c 'cat /var/log/pods/prj_on-call-*/*/*.log')" "does not confirm the pod"
  quietly on worker sh -c 'ls /var/log/pods/prj_on-call-*/*/[1-9].log'
}

no_rule_runs_twice_when_the_node_returns() {
  returns start
  same "$(take dead)" ""
  same "$(grep -c 'raised: .*node worker is down' "$work/mails") $(grep -c 'send-anything does not answer' "$work/mails")" "1 0"
}
# The old connector resumes reading until its kubelet stops it, so the alarm may reject one of its readings as late.
no_rule_runs_twice_when_the_network_returns() {
  returns plug
  has "$(k logs "$(k get pods -l app.kubernetes.io/name=aion-statuskanban --field-selector spec.nodeName=worker -o name)" --previous)" "could not renew its Lease"
}
returns() { # ACTION OF THE NODE
  quietly "$cluster/node" worker "$1"
  soon node_is worker True
  soon all_pods_are_ready
  same "$(nodes_of aion.io/runs-rules) $(nodes_of aion.io/service=press)" "master master"
  the_total_is_exact
}

a_connector_that_writes_moves_after_fencing() {
  quietly "$cluster/node" worker kill
  soon node_is worker Unknown
  quietly k taint node worker "$out_of_service"
  soon runs_on master aion.io/service=valve
  soon runs_on master app.kubernetes.io/name=aion-avis
  the_total_is_exact
}

# A kanban may be delivered twice, so equal lines count once. Two connectors at once send their readings in any order.
the_total_is_exact() {
  local last
  last=$(last_reading)
  soon has_taken all_readings "$last"
  soon totals_have_all_readings
  soon alarm_follows "$last"
  same "$(sort -u "$work/all_totals" | cut -d' ' -f1 | sort | uniq -d)" ""
  same "$(sort -u "$work/all_totals" | sort -k2,2n | awk '$2 != (total += $1)')" ""
  echo "    each of $(sort -u "$work/all_readings" | wc -l) readings is in the total once"
}
totals_have_all_readings() {
  take before.all_totals.001 >>"$work/all_totals"
  [ -z "$(comm -23 <(sort -u "$work/all_readings") <(cut -d' ' -f1 "$work/all_totals" | sort -u))" ]
}

take() { k -n plant exec servers -c plc -- python3 /plc/take_readings.py "$1"; } # QUEUE
last_reading() { k -n plant logs servers -c plc | grep -E '^[0-9]+$' | tail -n 1; }
alarm_follows() { has_taken all_alarms "$1"; }
mail_follows() { awk -v last="$1" '/raised: Rare/ && $NF > last { found = 1 } END { exit !found }' "$work/mails"; }
# has_taken SERVICE NUMBER: moves the service's kanban into a file, as lines "NUMBER [TOTAL]". Succeeds if one has a higher number.
has_taken() {
  take "before.$1.001" >>"$work/$1"
  awk -v last="$2" '$1 > last { found = 1 } END { exit !found }' "$work/$1"
}
service_has_an_alarm() {
  [[ $(curl -sf --noproxy '*' -m 3 -H 'Host: aion-statuskanban' \
    "http://$(k get service aion-statuskanban -o 'jsonpath={.spec.clusterIP}'):11081/api/board/alarms") == *'"odd"'* ]]
}
nodes_of() { k get pods -l "$1" -o 'jsonpath={range .items[*]}{.spec.nodeName}{"\n"}{end}' | sort | paste -sd' ' -; }
runs_on() { [ "$(nodes_of "$2")" = "$1" ]; }
all_pods_are_ready() { k wait --for=condition=Ready pods --all --timeout=0 >/dev/null 2>&1; }
