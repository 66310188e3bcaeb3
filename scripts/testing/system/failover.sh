# shellcheck shell=bash
# An AION on one volume claim outlives its node. A folder that both nodes see stands in for replicated storage. Sourced by
# scripts/system-test after folder.sh.

out_of_service=node.kubernetes.io/out-of-service=nodeshutdown:NoExecute

a_claim_on() { # FOLDER
  install -d "$1" && chown 10010:10010 "$1"
  k apply -f - >/dev/null <<Y
{apiVersion: v1, kind: Namespace, metadata: {name: prj}}
---
{apiVersion: v1, kind: PersistentVolume, metadata: {name: aion}, spec: {capacity: {storage: 5Gi}, accessModes: [ReadWriteOnce], hostPath: {path: "$1"}}}
---
{apiVersion: v1, kind: PersistentVolumeClaim, metadata: {name: aion},
 spec: {volumeName: aion, storageClassName: "", accessModes: [ReadWriteOnce], resources: {requests: {storage: 5Gi}}}}
Y
}

aion_starts_on_an_empty_claim() {
  quietly aion delete-master
  quietly aion build-master HOST=master WITH="ferretdb backup volume-claim"
  refused aion apply-master
  has "$output" "no volume claim"
  a_claim_on "$work/claim"
  quietly aion apply-master LOAD="$cluster/load"
  lacks "$(cat "$work/said")" "would violate"
}

an_alarm_is_raised_and_a_row_is_stored() {
  quietly ctl apply -f - <<'Y'
microservices:
  hot: {readyMade: {alarm: {when: n > 0, text: Too hot}}}
  rows: {readyMade: {sql: {url: "sqlite:$(AION_SERVICES_DIR)/rows.db", table: seen, columns: {n: "{n}"}}}}
Y
  quietly ctl send hot --metadata '{"n": 1}'
  quietly ctl send rows --metadata '{"n": 0}'
  soon is_raised
  soon rows_are 1
}
is_raised() { [[ $(ctl get alarms 2>/dev/null) == *"Too hot"* ]]; }
count_of_rows() {
  k exec deployment/rows-001 -- python3 -c 'import sqlite3
print(*sqlite3.connect("file:/var/lib/aion/config/rows.db?mode=ro", uri=True).execute("select count(*) from seen").fetchone())' 2>/dev/null
}
rows_are() { [ "$(count_of_rows)" = "$1" ]; }
to_rows() {
  rows_token=$(k exec deployment/aion-avis -c aion-avis -- cat /var/lib/aion/token)
  forward aion-statuskanban 11081
}
# send_row NUMBER [OPTION OF CURL...]: after to_rows.
send_row() {
  curl -sS --fail -o /dev/null -H "Authorization: Bearer $rows_token" -H 'Content-Type: application/json' "${@:2}" \
    -d "{\"metadata\":{\"n\":$1}}" "http://127.0.0.1:$forwarded/api/services/rows/1/kanban"
}
nodes_of_pods() { k get pods -o 'jsonpath={range .items[*]}{.spec.nodeName}{"\n"}{end}' | grep . | sort -u; }
node_is() { [ "$(k get node "$1" -o 'jsonpath={.status.conditions[?(@.type=="Ready")].status}')" = "$2" ]; }
rows_has_no_node() { [[ $(k get pods -l aion.io/service=rows -o 'jsonpath={..conditions[*].reason}') == *Unschedulable* ]]; }

pods_leave_a_node_only_when_it_is_fenced() {
  local node before n began
  node=$(nodes_of_pods) before=$(count_of_rows)
  # So that the confirmed kanban still wait in their queue when the node dies.
  freeze rows
  to_rows
  for n in $(seq 20); do send_row "$n"; done
  no_forwards
  # Kubernetes can't tell a dead node from one that is cut off, and still writes to a machine.
  quietly "$cluster/node" "$node" kill
  soon node_is "$node" Unknown
  k delete pod -l aion.io/service=rows --wait=false >/dev/null
  # So that each new pod is refused before the last old one goes. The scheduler must then try again by itself.
  quietly k delete pod -l app.kubernetes.io/component=server --force --wait=false
  soon rows_has_no_node
  same "$(nodes_of_pods)" "$node"
  began=$SECONDS
  k taint node "$node" "$out_of_service" >/dev/null
  soon rows_are $((before + 20))
  echo "  rows again $((SECONDS - began)) s after $node was fenced"
  soon is_raised
  lacks "$(nodes_of_pods)" "$node"
  quietly "$cluster/node" "$node" start
  soon node_is "$node" True
  k taint node "$node" "$out_of_service-" >/dev/null
}
