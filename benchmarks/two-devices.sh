# shellcheck shell=bash
# Sets up two linked devices, edge-1 and edge-2, in separate network namespaces. Each runs RabbitMQ and send-anything, AION's service for
# transfers between devices, with the JVM options of AION's services. The devices trust each other's keys, so the link is encrypted.
# Source this file after scripts/lib/common.sh and lib.sh, with `state` set to a scratch folder.

{ [ "$(id -u)" = 0 ] && command -v ip >/dev/null; } ||
  fail "Network namespaces need root and iproute2." "sudo apt-get install iproute2"

device_port=11012
receiver_address=192.0.2.2
mapfile -t service_flags < <(grep '^-' "$project/config/java/service.options")

namespace() { echo "aion-$1-$$"; }
# set_device_prefix DEVICE: sets `within` to a command prefix that runs a command in the device's network. With `one_core=yes`, the prefix
# also pins the command to the device's core.
set_device_prefix() {
  within=(ip netns exec "$(namespace "$1")")
  [ "${one_core:-}" != yes ] || within+=(taskset -c "$((${1#edge-} - 1))")
}
# on_device DEVICE COMMAND...: runs a command, or the `bench` function, in the device's network.
on_device() {
  local within
  set_device_prefix "$1"
  shift
  if [ "$1" = bench ]; then "$@"; else "${within[@]}" "$@"; fi
}

# devices_down: removes both devices. Intended for an EXIT trap.
devices_down() {
  local device
  # Kill the background jobs first, so that they don't report the deaths of the other processes.
  # shellcheck disable=SC2046 # several
  kill -KILL $(jobs -p) 2>/dev/null || true
  disown -a
  for device in edge-1 edge-2; do
    # shellcheck disable=SC2046 # several
    kill -KILL $(ip netns pids "$(namespace "$device")" 2>/dev/null) 2>/dev/null || true
    ip netns del "$(namespace "$device")" 2>/dev/null || true
    ! mountpoint -q "$state/$device" || umount -l "$state/$device"
  done
  rm -rf "$state"
}

# devices_up LINK: creates both devices, connects them with the function LINK, and starts their servers, but not AION.
devices_up() {
  local device server_pids=()
  rm -rf "$state"
  for device in edge-1 edge-2; do
    mkdir -p "$state/$device" "$state/homes/$device/Data"
    ip netns add "$(namespace "$device")"
    ip -n "$(namespace "$device")" link set lo up
  done
  "$1"
  ip -n "$(namespace edge-1)" address add 192.0.2.1/24 dev lan
  ip -n "$(namespace edge-2)" address add "$receiver_address/24" dev lan
  for device in edge-1 edge-2; do
    ip -n "$(namespace "$device")" link set lan up
    on_device "$device" "$project/scripts/servers" up --state "$state/$device" --provider packages >"$state/$device/up.log" 2>&1 &
    server_pids+=($!)
  done
  for device in "${server_pids[@]}"; do
    wait "$device" || fail "RabbitMQ does not start:" "$(tail -n 5 "$state"/edge-?/up.log)"
  done
  for device in edge-1 edge-2; do on_device "$device" bench device-declare "$(url_of "$device")"; done
}
url_of() { value "$state/$1/aion.properties" aion.rabbitmq.url; }

# connect_directly: connects the devices directly, without delay or loss.
connect_directly() { ip link add lan netns "$(namespace edge-1)" type veth peer name lan netns "$(namespace edge-2)"; }

# start_aion DEVICE: starts the device's send-anything, and sets `started_pid` to its pid.
start_aion() {
  local role="device-out" within
  [ "$1" = edge-1 ] || role="device-in"
  set_device_prefix "$1"
  # shellcheck disable=SC2086 # several options
  "${within[@]}" "$java" "${service_flags[@]}" ${AION_BENCH_OPTS:-} -Dslf4j.provider=org.slf4j.simple.SimpleServiceProvider \
    -Dslf4j.internal.verbosity=WARN -Dorg.slf4j.simpleLogger.defaultLogLevel=warn \
    -cp "$project/benchmarks/target/runtime/*:$project/benchmarks/target/services/*" \
    io.aion.benchmarks.Benchmarks "$role" "$(url_of "$1")" "$state/homes/$1" "$receiver_address" "$device_port" >>"$state/$1/aion.log" 2>&1 &
  started_pid=$!
}

is_receiver_listening() { [ -n "$(on_device edge-2 ss -Hltn "sport = :$device_port")" ]; }
# start_aion_on_both: starts AION on edge-2 and then on edge-1, and sets `receiver_pid` and `sender_pid` to their pids.
start_aion_on_both() {
  start_aion edge-2
  receiver_pid=$started_pid
  until_true 60 is_receiver_listening || fail "edge-2 does not listen:" "$(tail -n 5 "$state/edge-2/aion.log")"
  start_aion edge-1
  sender_pid=$started_pid
}

# start_microservices: starts the sender on edge-1, and the receiver that records each arrival on edge-2.
start_microservices() {
  mkfifo "$state/files"
  : >"$state/arrived"
  on_device edge-1 bench device-offer "$(url_of edge-1)" <"$state/files" >"$state/sent" &
  exec 5>"$state/files"
  on_device edge-2 bench device-arrive "$(url_of edge-2)" >"$state/arrived" &
  until_true 60 grep -q ready "$state/arrived" || fail "Nobody waits for kanban on edge-2."
}
line_count() { wc -l <"$state/$1"; }
# offer_file FILE: tells the sender on edge-1 to send the file, without waiting.
offer_file() { echo "$1" >&5; }
# Succeeds once `offered_count` kanban have arrived. The first line of the file `arrived` is "ready", hence -gt.
has_arrived() { [ "$(line_count arrived)" -gt "$offered_count" ]; }
# send_and_wait FILE [TIMEOUT]: sends the file and waits for its kanban to arrive. Sets `transfer_seconds` to the duration of the transfer.
send_and_wait() {
  offered_count=$(($(line_count sent) + 1))
  offer_file "$1"
  until_true "${2:-300}" has_arrived || fail "$1 does not arrive:" "$(tail -n 5 "$state"/edge-?/aion.log)"
  transfer_seconds=$(awk -v a="$(tail -n 1 "$state/sent")" -v b="$(tail -n 1 "$state/arrived")" 'BEGIN { printf "%.2f", (b - a) / 1000 }')
}
