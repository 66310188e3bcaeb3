# shellcheck shell=bash
# Tests that a user's folder runs as pods without changes. Sourced by scripts/system-test after cluster.sh and pods.sh.

folder_limit=${AION_READY_LIMIT:-180}

ctl() { "$here/aionctl" -n prj "$@" --timeout 60s; }
# soon COMMAND...: waits until the command succeeds. Polls only every two seconds, because polling takes CPU time from the pods.
soon() { poll_interval=2 until_true "$folder_limit" "$@" || bad "not in time: $*" "$("${KUBECTL:-kubectl}" get pods -A -o wide)" "$(ctl get services 2>&1)"; }
# printed NAMESPACE SERVICE TEXT: succeeds if the microservice's log contains the text.
printed() { [[ $("${KUBECTL:-kubectl}" -n "$1" logs "deployment/$2-001" 2>&1) == *"$3"* ]]; }
# rows NAMESPACE DATABASE FROM: prints the number of rows, as seen from the simulator's pod.
rows() {
  "${KUBECTL:-kubectl}" -n "$1" exec deployment/simulator-001 -- python3 -c 'import sqlite3, sys
print(*sqlite3.connect(f"file:/var/lib/aion/config/{sys.argv[1]}?mode=ro", uri=True).execute("select count(*) from " + sys.argv[2]).fetchone())' "$2" "$3" 2>/dev/null
}
has_rows() { [[ $(rows "$@") == [1-9]* ]]; }
# log_has_kanban SERVICE TEXT: succeeds if the kanban log has a kanban of that service that contains the text.
log_has_kanban() { [[ $(http_get "$forwarded" "/api/kanban?service=$1&limit=20") == *"$2"* ]]; }

# apply_example NAME: applies the example, and opens its screen at the address that apply prints.
apply_example() {
  # An earlier check may have left the service broker without its Lease.
  soon exists_ready_and_acts
  quietly ctl apply -f "$project/examples/$1/services.yml"
  lacks "$(cat "$work/said")" "in a pod"
  soon curl -sf --noproxy '*' -m 10 -o /dev/null "$(sed -n 's/^page [^ ]*: //p' "$work/said")"
}

the_press_runs_unchanged() {
  apply_example press
  soon has_rows prj press.db pressure
  soon has_rows prj press.db parts
  soon printed prj simulator "raised: Pressure is above 180 bar"
}

the_fridges_run_unchanged() {
  apply_example fridges
  soon has_rows prj shop.db readings
  forward aion-kanban-replicator 11082
  soon log_has_kanban fridge '"most":4'
  no_forwards
}

the_line_runs_unchanged() {
  apply_example line
  forward aion-kanban-replicator 11082
  soon log_has_kanban line '"perMinute":60'
  no_forwards
}

# The example's shifts last eight hours, so the test runs a copy with one-minute shifts.
the_line_mails_its_report() {
  cp -RL "$project/examples/line" "$work/"
  sed -i 's/"0 6,14,22 /"* * /; s/wait: 1m/wait: 10s/' "$work/line/services.yml"
  quietly ctl apply -f "$work/line/services.yml"
  soon printed prj simulator "Mail to plant@example.com: Shift from"
}

a_python_program_runs_from_its_folder() {
  local file=$work/plant/services.yml
  mkdir -p "$work/plant"
  (cd "$work/plant" && quietly "$here/aionctl" new service watch --lang python)
  quietly ctl apply -f "$file"
  soon printed prj watch "is prepared"
  sed -i 's/^import aion$/&\nprint("a changed line")/' "$work/plant/watch/watch_service.py"
  quietly ctl apply -f "$file"
  soon printed prj watch "a changed line"
  same "$(k get services,networkpolicies -l aion.io/serves=pages -o name)" ""
}

a_ready_made_gets_its_secret() {
  # shellcheck disable=SC2016 # for AION
  quietly ctl apply -f - <<<'microservices: {orders: {readyMade: {webhook: {listen: 8101, address: 0.0.0.0, token: "${secret:orders}"}}}}'
  has "$(cat "$work/said")" orders-001-srv.prj:8101
  to_broker
  soon says orders "of the Secret aion-secrets"
  no_forwards
  k create secret generic aion-secrets --from-literal="orders=$(random 16)" >/dev/null
  soon printed prj orders "listening on"
}

freeze() {
  # shellcheck disable=SC2016 # for the pod
  k exec "deployment/$1-001" -- sh -c 'for p in /proc/[0-9]*; do if grep -qs python $p/comm; then kill -STOP ${p#/proc/}; fi; done'
}

apply_warns_of_a_pod_on_the_worker() {
  quietly ctl apply --dry-run -f - <<<'{deviceName: master, microservices: {far: {targetNode: worker, env: {DB: localhost}}}}'
  has "$(cat "$work/said")" "'far' uses localhost"
}

# Needs a joined worker. The worker can raise an alarm only if it has received the master's file of limits.
the_fridges_run_on_the_worker() {
  cp -RL "$project/examples/fridges" "$work/"
  sed -i -E '/^pages:/,$d; s/for: 10m/for: 1s/; s/^  [a-z-]+:( .*)?$/&\n    targetNode: worker/; 1s/.*/deviceName: master/' "$work/fridges/services.yml"
  quietly ctl apply -f "$work/fridges/services.yml"
  soon printed worker simulator "raised: Meat 1 has"
  soon has_rows worker shop.db journal
}
