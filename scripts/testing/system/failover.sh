# shellcheck shell=bash
# Tests an AION on one volume claim. A folder that both nodes share stands in for replicated storage. Sourced by scripts/system-test after folder.sh.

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
# send_row NUMBER [OPTION OF CURL...]: sends a kanban to the microservice `rows`. Call to_rows first.
send_row() {
  curl -sS --fail -o /dev/null -H "Authorization: Bearer $rows_token" -H 'Content-Type: application/json' "${@:2}" \
    -d "{\"metadata\":{\"n\":$1}}" "http://127.0.0.1:$forwarded/api/services/rows/1/kanban"
}
