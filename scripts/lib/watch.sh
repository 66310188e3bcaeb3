# shellcheck shell=bash
# Detects hung servers and a hung all-in-one. Source it after state.sh, with all-in-one's Actuator port in `actuator`.

hang_timeout_seconds=120 # the time without an answer
# A process that is running or waiting for the CPU or disk may just be slow, so its timeout is multiplied by this factor.
busy_timeout_factor=5
# By process name: `unanswered_time` is the weighted time without an answer, in which a busy second counts 1 and an idle second counts
# busy_timeout_factor. `last_probe_at` is the machine's uptime at the last failed probe.
declare -gA unanswered_time=() last_probe_at=()

# kill_if_hung NAME: probes the process once, and kills it if it has been unresponsive for too long. Uses SIGKILL, because a hung process
# would ignore SIGTERM. Succeeds only if the process was hung.
kill_if_hung() {
  local pid_file=$state/run/$1.pid uptime elapsed
  if [ ! -e "$pid_file" ] || is_responsive "$1" 2>/dev/null; then
    unanswered_time[$1]=0 last_probe_at[$1]=''
    return 1
  fi
  read_uptime
  elapsed=$((uptime - ${last_probe_at[$1]:-$uptime}))
  # Ignore a long gap between probes, which means that the whole machine was stalled.
  [ "$elapsed" -le 60 ] || elapsed=0
  is_busy "$(pid_in "$pid_file")" || elapsed=$((elapsed * busy_timeout_factor))
  unanswered_time[$1]=$((${unanswered_time[$1]:-0} + elapsed)) last_probe_at[$1]=$uptime
  [ "${unanswered_time[$1]}" -ge $((hang_timeout_seconds * busy_timeout_factor)) ] || return 1
  unanswered_time[$1]=0 last_probe_at[$1]=''
  ! running "$pid_file" || kill -KILL -- "-$(pid_in "$pid_file")"
  until_true 30 gone "$pid_file" || true
}

# is_responsive NAME: succeeds if the process responds at all, even with an error. All-in-one must not report that it is broken.
# shellcheck disable=SC2154 # of the caller
is_responsive() {
  case $1 in
    redis) gets_response "$(port redis)" 'PING\r\n' ;;
    # Avoid the AMQP port, where RabbitMQ logs every connection that does not authenticate.
    rabbitmq) gets_response "$(port management)" 'HEAD / HTTP/1.0\r\n\r\n' ;;
    # MongoDB's OP_MSG with {ping: 1, $db: "admin"}.
    store) gets_response "$(port store)" '\x33\0\0\0\x01\0\0\0\0\0\0\0\xdd\x07\0\0\0\0\0\0\0\x1e\0\0\0\x10ping\0\x01\0\0\0\x02\x24db\0\x06\0\0\0admin\0\0' ;;
    all-in-one) gets_response "$actuator" "GET /actuator/health/liveness HTTP/1.0\r\nHost: 127.0.0.1:$actuator\r\n\r\n" '^HTTP/1.. [^5]' ;;
  esac
}

# gets_response PORT REQUEST [PATTERN]: succeeds on a matching response within 5 s. The timeout includes connecting, which blocks once a
# stopped server's backlog is full. It reads up to 4 KiB, because an unread response would make the server log a connection reset.
gets_response() {
  # shellcheck disable=SC2016 # of that bash
  [ "$(within 5 bash -c 'exec 3<>"/dev/tcp/127.0.0.1/$0" && printf "$1" >&3 && exec dd bs=4096 count=1 status=none <&3' "$1" "$2" | grep -ac "${3:-}")" -gt 0 ]
}

# is_busy PID: succeeds if a thread of the process or of a child is runnable or waiting for the disk. Children count, because RabbitMQ's VM
# is the child of a script.
is_busy() {
  local pid children=()
  read -r -a children 2>/dev/null <"/proc/$1/task/$1/children" || true
  for pid in "$1" "${children[@]}"; do
    ! grep -qs '^State:.[RD]' "/proc/$pid"/task/*/status || return 0
  done
  return 1
}
