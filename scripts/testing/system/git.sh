# shellcheck shell=bash
# Runs the fridges example as an operator does: only with `kubectl apply -k`, on a claim, under a quota and Pod Security "restricted". The readings of
# one more fridge come from outside the cluster. Sourced by scripts/system-test after failover.sh.

out_of_service=node.kubernetes.io/out-of-service=nodeshutdown:NoExecute

# a_plant: creates a copy of the example with three fridges, and an empty claim.
a_plant() {
  cp -RL "$project/examples/fridges" "$work/git"
  sed -i '5,$d' "$work/git/limits.csv"
  : >"$work/confirmed"
  a_claim_on "$work/claim"
}

from_git() {
  quietly k create quota plant --hard=requests.cpu=4,requests.memory=4Gi,limits.cpu=32,limits.memory=8Gi
  quietly aion build-master HOST=master WITH="ferretdb volume-claim restricted quota" INTO="$work/git"
  quietly k apply -k "$work/git"
  lacks "$(cat "$work/said")" "would violate"
  soon all_run
  same "$(k get namespace prj -o 'jsonpath={.metadata.labels.pod-security\.kubernetes\.io/enforce}')" restricted
  quietly k diff -k "$work/git"
}

kubectl_alone_installs_the_fridges() {
  local image
  for image in $(service_images) aion-ready-made; do quietly "$cluster/load" "$images/$image.tar"; done
  a_plant
  quietly k -n default create service nodeport other --tcp=80 --node-port=30811
  from_git
  counts_each_reading true
}

a_page_without_its_service_is_trouble() {
  soon event_says "page fridges can't be served"
  quietly k -n default delete service other
  soon event_says "Over: page fridges can't be served"
}

a_limit_changes_in_git() {
  sed -i '2,$s/,[^,]*$/,33/' "$work/git/limits.csv"
  counts_each_reading quietly k apply -k "$work/git"
  forward aion-kanban-replicator 11082
  soon log_has_kanban fridge '"most":33'
  no_forwards
}

# Runs the application of docs/guides/spring.md on both Spring Boot versions. The quota allows only one at a time.
the_spring_guide_runs_as_a_pod() {
  local service order
  order=$(sed -n "s/^aionctl send orders --metadata '\(.*\)'/\1/p" "$project/docs/guides/spring.md")
  quietly "$project/clients/java/guide/run" --images "$work" docker://eclipse-temurin:25-jre
  for service in on-17 orders; do
    quietly "$cluster/load" -n "$(nodes_of_pods)" "$work/$service.tar"
    sed -i "/^microservices:/a\  $service: {tag: \"1\", startup: yes, always: yes, resources: {limits: {memory: 512Mi}}}" "$work/git/services.yml"
    quietly k apply -k "$work/git"
    soon is_deployed "$service-001"
    soon all_run
    quietly ctl send "$service" --metadata "$order"
    forward aion-kanban-replicator 11082
    soon log_has_kanban "$service" '"total":59.7'
    no_forwards
    sed -i "/^  $service: /d" "$work/git/services.yml"
  done
  quietly k apply -k "$work/git"
  soon is_gone orders-001
}
is_deployed() { k get deployment "$1" >/dev/null 2>&1; }
is_gone() { ! is_deployed "$1"; }

a_drain_moves_aion() { counts_each_reading drain "$(nodes_of_pods)"; }
drain() {
  quietly k drain "$1" --ignore-daemonsets --delete-emptydir-data --timeout="${folder_limit}s"
  soon all_run
  has_left "$1"
  quietly k uncordon "$1"
}

pods_leave_a_dead_node_only_when_it_is_fenced() { counts_each_reading fail_over "$(nodes_of_pods)"; }
fail_over() {
  # Freezes the receiver, so that confirmed readings are still in their queue when the node dies.
  freeze readings
  soon has_confirmed $(($(wc -l <"$work/confirmed") + 3))
  # Kubernetes can't tell a dead node from one that is only cut off and still writes to a machine.
  quietly "$cluster/node" "$1" kill
  soon node_is "$1" Unknown
  # Makes the scheduler refuse each new pod before the last old pod is gone. The scheduler must then retry by itself.
  quietly k delete pod -l app.kubernetes.io/component=server --force --wait=false
  soon a_server_has_no_node
  same "$(nodes_of_pods)" "$1"
  quietly k taint node "$1" "$out_of_service"
  soon all_run
  has_left "$1"
  quietly "$cluster/node" "$1" start
  soon node_is "$1" True
  quietly k taint node "$1" "$out_of_service-"
}

# Installs the last release with make. Its images get a separate tag, so that both versions stay on the node. It uses the current image of the
# connectors.
the_last_release_runs_the_fridges() {
  local clone=$project/.run/released/$last_release
  quietly k delete namespace prj
  quietly k delete persistentvolume aion
  rm -rf "$work/git" "$work/claim"
  a_plant
  clone_last_release "$clone"
  (
    unset AION_IMAGES AION_GENERATED
    quietly make -s -C "$clone" build-master HOST=master WITH="ferretdb volume-claim" TAG=released READY_MADE=none
    quietly make -s -C "$clone" apply-master LOAD="$cluster/load -n master"
  )
  quietly "$clone/scripts/aionctl" -n prj apply -f "$work/git/services.yml"
  counts_each_reading true
}

kubectl_alone_upgrades_it() {
  counts_each_reading from_git
  lacks "$(k get pods -o 'jsonpath={..image}')" :released
  quietly k drain "$(nodes_of_pods)" --ignore-daemonsets --delete-emptydir-data --dry-run=server --timeout=30s
}

# counts_each_reading COMMAND...: sends readings before, during and after the command. Each confirmed reading must be exactly one row.
counts_each_reading() {
  local sender
  rm -f "$work/enough"
  send_readings &
  sender=$!
  # shellcheck disable=SC2064 # the variable is gone by then
  trap "kill $sender 2>/dev/null || true; no_forwards" EXIT
  soon has_confirmed $(($(wc -l <"$work/confirmed") + 3))
  "$@"
  soon has_confirmed $(($(wc -l <"$work/confirmed") + 3))
  touch "$work/enough"
  wait "$sender"
  soon is_stored "$(tail -n 1 "$work/confirmed")"
  same "$(stored_readings)" "$(cat "$work/confirmed")"
  echo "  each of $(wc -l <"$work/confirmed") readings is one row"
}

# send_readings: sends 1 °C, 2 °C and so on. It retries an unanswered reading, and the example's rule `changed` drops the duplicate.
send_readings() {
  local n token pod=''
  n=$(wc -l <"$work/confirmed") token=$(cat "$work/claim/token")
  until [ -e "$work/enough" ]; do
    n=$((n + 1))
    until [ -n "$pod" ] && curl -sf --noproxy '*' -o /dev/null --connect-timeout 3 -m 60 -H "Host: aion-statuskanban" -H "Authorization: Bearer $token" \
      -H 'Content-Type: application/json' -d "{\"metadata\":{\"fridge\":\"test\",\"body\":$n}}" "http://$pod:11081/api/services/fridge/1/kanban"; do
      sleep 3
      pod=$(k get pods -l app.kubernetes.io/name=aion-statuskanban -o 'jsonpath={.items[0].status.podIP}' 2>/dev/null) || true
    done
    echo "$n" >>"$work/confirmed"
    sleep 0.5
  done
}
has_confirmed() { [ "$(wc -l <"$work/confirmed")" -ge "$1" ]; }
stored_readings() {
  k exec deployment/readings-001 -- python3 -c 'import sqlite3
for (temp,) in sqlite3.connect("file:/var/lib/aion/config/shop.db?mode=ro", uri=True).execute("select temp from readings where fridge = ? order by 1", ["test"]):
    print(int(temp))' 2>/dev/null
}
is_stored() { [ "$(stored_readings | tail -n 1)" = "$1" ]; }

# all_run: succeeds if each workload, including the microservices, has a ready pod of its current generation.
all_run() {
  k get deployments,statefulsets -o 'jsonpath={range .items[*]}{.metadata.name} {.metadata.generation} {.status.observedGeneration} {.status.replicas} {.status.updatedReplicas} {.status.readyReplicas}{"\n"}{end}' |
    awk '$2 != $3 || $4 $5 $6 != "111" { waits = 1 } $1 == "readings-001" { found = 1 } END { exit waits || !found }'
}
has_left() { # NODE
  soon event_says "moved from node $1"
  lacks "$(nodes_of_pods)" "$1"
  quietly k delete events --field-selector source=aion
}
nodes_of_pods() { k get pods -o 'jsonpath={range .items[*]}{.spec.nodeName}{"\n"}{end}' | grep . | sort -u; }
node_is() { [ "$(k get node "$1" -o 'jsonpath={.status.conditions[?(@.type=="Ready")].status}')" = "$2" ]; }
a_server_has_no_node() { [[ $(k get pods -l app.kubernetes.io/component=server -o 'jsonpath={..conditions[*].reason}') == *Unschedulable* ]]; }
