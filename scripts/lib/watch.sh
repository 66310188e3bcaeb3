# shellcheck shell=bash
# Detects hung servers and a hung all-in-one. Source it after state.sh, with all-in-one's Actuator port in `actuator`.

hang_limit=120 # the time without an answer
# A process that is running or waiting for the CPU or disk may just be slow, so it gets this many times as long.
busy_patience=5
# By process name: `silence` is the weighted time without an answer, in which a busy second counts 1 and an idle second counts
# busy_patience. `asked_at` is the machine's uptime at the last failed probe.
declare -gA silence=() asked_at=()

# end_if_hung NAME: probes the process once, and kills it if it has been unresponsive for too long. A hung process would ignore SIGTERM.
# Succeeds only if the process was hung.
end_if_hung() {
  local file=$state/run/$1.pid uptime passed
  if [ ! -e "$file" ] || answers "$1" 2>/dev/null; then
    silence[$1]=0 asked_at[$1]=''
    return 1
  fi
  read_uptime
  passed=$((uptime - ${asked_at[$1]:-$uptime}))
  # Ignore a long gap between probes, which means that the whole machine was stalled.
  [ "$passed" -le 60 ] || passed=0
  is_busy "$(pid_in "$file")" || passed=$((passed * busy_patience))
  silence[$1]=$((${silence[$1]:-0} + passed)) asked_at[$1]=$uptime
  [ "${silence[$1]}" -ge $((hang_limit * busy_patience)) ] || return 1
  silence[$1]=0 asked_at[$1]=''
  ! running "$file" || kill -KILL -- "-$(pid_in "$file")"
  until_true 30 gone "$file" || true
}

# answers NAME: succeeds if the process responds at all, even with an error.
# shellcheck disable=SC2154 # of the caller
answers() {
  case $1 in
    redis) replies "$(port redis)" 'PING\r\n' ;;
    # Avoid the AMQP port, where RabbitMQ logs every connection that does not authenticate.
    rabbitmq) replies "$(port management)" 'HEAD / HTTP/1.0\r\n\r\n' ;;
    # MongoDB's OP_MSG with {ping: 1, $db: "admin"}.
    store) replies "$(port store)" '\x33\0\0\0\x01\0\0\0\0\0\0\0\xdd\x07\0\0\0\0\0\0\0\x1e\0\0\0\x10ping\0\x01\0\0\0\x02\x24db\0\x06\0\0\0admin\0\0' ;;
    all-in-one) replies "$actuator" "GET /actuator/health/liveness HTTP/1.0\r\nHost: 127.0.0.1:$actuator\r\n\r\n" ;;
  esac
}

# replies PORT REQUEST: succeeds on a response within 5 s. The timeout includes connecting, which blocks once a stopped server's backlog is
# full. It reads the whole response, or the server would log a connection reset.
replies() {
  # shellcheck disable=SC2016 # of that bash
  [ "$(within 5 bash -c 'exec 3<>"/dev/tcp/127.0.0.1/$0" && printf "$1" >&3 && exec dd bs=4096 count=1 status=none <&3' "$1" "$2" | wc -c)" -gt 0 ]
}

# is_busy PID: succeeds if a thread of the process or of a child is runnable or waiting for the disk. RabbitMQ's VM is the child of a
# script.
is_busy() {
  local pid children=()
  read -r -a children 2>/dev/null <"/proc/$1/task/$1/children" || true
  for pid in "$1" "${children[@]}"; do
    ! grep -qs '^State:.[RD]' "/proc/$pid"/task/*/status || return 0
  done
  return 1
}
