# shellcheck shell=bash
# Tests RabbitMQ's pod after a power cut. Sourced by scripts/system-test.

# cut_rabbitmq DAMAGE: freezes RabbitMQ, damages its files and kills it. Kubernetes then restarts the container.
cut_rabbitmq() {
  local beam
  on master rm -f /var/lib/aion/prj/notices/repaired.rabbitmq
  # shellcheck disable=SC2016 # for the pod's shell
  beam=$(k exec rabbitmq-0 -- sh -c 'pid=$(cat /var/lib/rabbitmq/mnesia/*.pid) && kill -STOP $pid && echo $pid')
  k exec -i rabbitmq-0 -- bash -s "$1" /var/lib/rabbitmq/mnesia <"$here/testing/support/damage-rabbitmq"
  # The container may end before kubectl has its answer.
  k exec rabbitmq-0 -- sh -c "kill -KILL $beam" || true
  until_true 600 on master test -s /var/lib/aion/prj/notices/repaired.rabbitmq || bad "$(k logs rabbitmq-0 --tail=40)"
  until_true 300 gateway_is_back || bad "$(k get pods)"
}
gateway_is_back() {
  k wait --for=condition=Ready pod/rabbitmq-0 --timeout=10s >/dev/null &&
    k exec deployment/aion-statuskanban -c aion-statuskanban -- bash -c \
      'exec 3<>/dev/tcp/127.0.0.1/11091 && printf "GET /actuator/health/readiness HTTP/1.0\r\n\r\n" >&3 && grep -q "^HTTP.* 200" <&3'
}

waiting_kanban_survive() { # DAMAGE FIRST REPORT
  kanban send "$2" 1000
  no_forwards
  cut_rabbitmq "$1"
  kanban receive "$2" 1000
  no_forwards
  until_true 120 status_says "$3" || bad "$(cat "$work/said")"
}
status_says() { aion status >"$work/said" 2>&1 || true; grep -qF "$1" "$work/said"; }

a_thousand_kanban_survive_an_empty_write_ahead_log() { waiting_kanban_survive empty-log 10000 "were empty"; }
a_thousand_kanban_survive_a_torn_write() { waiting_kanban_survive torn-write 20000 "had a damaged end"; }

# The new stream starts at offset 0, far below the position that kanban-replicator has stored.
the_replicator_resumes_on_a_recreated_stream() {
  cut_rabbitmq lost-stream
  has "$(on master cat /var/lib/aion/prj/notices/repaired.rabbitmq)" kanban.log
  until_true 300 on master sh -c 'ls /var/lib/aion/prj/volumes/rabbitmq/mnesia/*/stream/*/*.segment >/dev/null' || bad "The stream was not recreated."
  forward aion-servicebroker 11080
  until_true 120 in_place "$forwarded" || bad "$(http_get "$forwarded" /api/topology)"
  kanban both 30000 5
  forward aion-kanban-replicator 11082
  until_true 300 logged "$forwarded" /kanban/30000 || bad "$(k logs deployment/aion-kanban-replicator --tail=20)"
  no_forwards
}
