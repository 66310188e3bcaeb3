# shellcheck shell=bash
# Finds the servers and the all-in-one that hang. Sourced after state.sh; needs `actuator`, the port of all-in-one's health.

hang_limit=120 # seconds without an answer
# One that computes, or waits for a processor or the disk, may only be slow. Its seconds count this many times less.
busy_patience=5
declare -gA silence=() asked_at=()

# end_if_hung NAME: asks it once, and kills it if its time is over. It would not hear a polite signal.
end_if_hung() {
  local file=$state/run/$1.pid uptime passed
  if [ ! -e "$file" ] || answers "$1" 2>/dev/null; then
    silence[$1]=0 asked_at[$1]=''
    return 1
  fi
  read_uptime
  passed=$((uptime - ${asked_at[$1]:-$uptime}))
  # After a longer pause the whole machine has stood still.
  [ "$passed" -le 60 ] || passed=0
  is_busy "$(pid_in "$file")" || passed=$((passed * busy_patience))
  silence[$1]=$((${silence[$1]:-0} + passed)) asked_at[$1]=$uptime
  [ "${silence[$1]}" -ge $((hang_limit * busy_patience)) ] || return 1
  silence[$1]=0 asked_at[$1]=''
  ! running "$file" || kill -KILL -- "-$(pid_in "$file")"
  until_true 30 gone "$file" || true
}

# answers NAME: a refusal is an answer too.
# shellcheck disable=SC2154 # of the caller
answers() {
  case $1 in
    redis) replies "$(port redis)" 'PING\r\n' ;;
    # Not over AMQP, where RabbitMQ logs each connection that does not sign in.
    rabbitmq) replies "$(port management)" 'HEAD / HTTP/1.0\r\n\r\n' ;;
    # MongoDB's OP_MSG with {ping: 1, $db: "admin"}.
    store) replies "$(port store)" '\x33\0\0\0\x01\0\0\0\0\0\0\0\xdd\x07\0\0\0\0\0\0\0\x1e\0\0\0\x10ping\0\x01\0\0\0\x02\x24db\0\x06\0\0\0admin\0\0' ;;
    all-in-one) replies "$actuator" "GET /actuator/health/liveness HTTP/1.0\r\nHost: 127.0.0.1:$actuator\r\n\r\n" ;;
  esac
}

# replies PORT REQUEST: within 5 s. The limit covers the connection too, which blocks once a stopped server's backlog is full.
# It reads the whole answer, or the server would log a reset.
replies() {
  # shellcheck disable=SC2016 # of that bash
  [ "$(within 5 bash -c 'exec 3<>"/dev/tcp/127.0.0.1/$0" && printf "$1" >&3 && exec dd bs=4096 count=1 status=none <&3' "$1" "$2" | wc -c)" -gt 0 ]
}

# is_busy PID: whether a thread of it or of a child runs, or waits for the disk. RabbitMQ's VM is the child of a script.
is_busy() {
  local pid children=()
  read -r -a children 2>/dev/null <"/proc/$1/task/$1/children" || true
  for pid in "$1" "${children[@]}"; do
    ! grep -qs '^State:.[RD]' "/proc/$pid"/task/*/status || return 0
  done
  return 1
}
