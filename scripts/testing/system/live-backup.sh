# shellcheck shell=bash
# Tests backups while AION runs, and a restore from a node's folders onto a claim. Sourced by scripts/system-test after
# failover.sh.

backup_passphrase='a passphrase for this test'

# misses_no_reading COMMAND...: sends up to ten readings per second during the command, without retries. Each must become a
# row.
misses_no_reading() {
  local before running sent=0
  before=$(count_of_rows)
  to_rows
  "$@" &
  running=$!
  while kill -0 "$running" 2>/dev/null; do
    send_row $((++sent)) --max-time 5 --write-out '%{time_total}\n'
    sleep 0.1
  done >"$work/confirms"
  no_forwards
  wait "$running"
  soon rows_are $((before + sent))
  echo "  all $sent readings are rows; the slowest was confirmed after $(sort -n "$work/confirms" | tail -n 1) s"
}

a_backup_misses_no_reading() {
  mkdir -p "$work/backups"
  misses_no_reading back_up_by_hand
}
back_up_by_hand() { quietly "$here/aionctl" -n prj backup "$work/backups" <<<"$backup_passphrase"; }

that_backup_brings_alarm_and_rows_onto_the_claim() {
  quietly "$project/k8s/aion-stop.sh"
  quietly "$here/aionctl" -n prj restore "$work"/backups/* <<<"$backup_passphrase"
  quietly "$project/k8s/aion-start.sh"
  soon is_raised
  soon count_of_rows >/dev/null
  [ "$(count_of_rows)" -gt 1 ] || bad "the rows are not back"
  soon event_says "was restored"
}

the_nightly_backup_of_the_claim_misses_no_reading() {
  quietly k create secret generic aion-backup --from-literal="passphrase=$backup_passphrase"
  quietly k create job --from=cronjob/aion-backup now
  misses_no_reading soon backup_job_is_done
  [ -n "$(find "$work/claim/backups" -type f -size +0)" ] || bad "there is no backup on the claim"
}
# The CronJob deletes a Job that has succeeded.
backup_job_is_done() { [ -z "$(k get job now --ignore-not-found -o name)" ]; }
