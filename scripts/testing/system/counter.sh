# shellcheck shell=bash
# Tests examples/door-counter as pods, on its real video. Sourced by scripts/system-test after folder.sh and leader.sh.

# Prints the number of crossings in the newest output of the rule.
crossings() {
  ctl get kanban --service shop --limit 1 -o json 2>/dev/null |
    python3 -c 'import json, sys; print(sum(n for kanban in json.load(sys.stdin)["kanban"] for n in kanban["metadata"]["door"].values()))' 2>/dev/null
}
has_counted() { [ "$(crossings || echo 0)" -ge "$1" ]; }

the_door_counter_counts_as_pods() {
  quietly "$project/examples/door-counter/fetch"
  soon exists_ready_and_acts
  quietly ctl apply -f "$project/examples/door-counter/services.yml"
  lacks "$(cat "$work/said")" "in a pod"
  soon has_counted 4
}

its_totals_are_exact_across_a_kill() {
  local before
  before=$(crossings)
  on master kill -9 "$(java_of "$(k get pod -l app.kubernetes.io/name=aion-statuskanban -o 'jsonpath={.items[0].metadata.name}')")"
  soon has_counted $((before + 8))
  # A dry run counts all logged boxes again, without an interruption.
  ctl try -f "$project/examples/door-counter/services.yml" --run shop --since 1h --until 10s >"$work/said" 2>&1 || true
  grep -q '^shop .*would produce the same outputs' "$work/said" || bad "$(cat "$work/said")"
  echo "    $before crossings before the kill, and $(crossings) in all"
}
