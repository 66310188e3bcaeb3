# shellcheck shell=bash
# Compares the time that AION and rsync take to transfer files from edge-1 to edge-2, two devices simulated by network namespaces. Source
# it after two-devices.sh, which defines helpers such as `on_device`, `start_aion_on_both` and `send_and_wait`, and set `rounds` to the
# number of repetitions.

sshd=$(PATH=$PATH:/usr/sbin command -v sshd || true)
{ [ -n "$sshd" ] && command -v rsync >/dev/null; } ||
  fail "rsync or an SSH server is missing." "sudo apt-get install rsync openssh-server"
source_folder=$state/homes/edge-1/Data/sensor_1
target_folder=$state/edge-2/copy
ssh_options=(-F /dev/null -i "$state/key" -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null -o LogLevel=ERROR)

# make_file NAME BYTES: creates a file of incompressible data.
make_file() {
  mkdir -p "$(dirname "$source_folder/$1")"
  head -c "$2" /dev/urandom >"$source_folder/$1"
}

# start_both_ends: starts AION on both devices and an SSH server on edge-2. Sets the pids `sender_pid`, `receiver_pid` and `sshd_pid`.
start_both_ends() {
  ssh-keygen -q -t ed25519 -N '' -f "$state/host"
  ssh-keygen -q -t ed25519 -N '' -f "$state/key"
  mkdir -p /run/sshd "$target_folder"
  ip netns exec "$(namespace edge-2)" "$sshd" -D -e -f /dev/null -o ListenAddress="$receiver_address" -h "$state/host" \
    -o AuthorizedKeysFile="$state/key.pub" -o StrictModes=no -o UsePAM=no -o PidFile=none 2>"$state/sshd.log" &
  sshd_pid=$!
  # `start_aion_on_both` starts AION on both devices, and `start_microservices` starts the programs that send and receive the files.
  start_aion_on_both
  start_microservices
  until_true 60 is_connected || fail "The devices do not connect:" "$(tail -n 5 "$state"/edge-?/aion.log)"
}
is_connected() { [ -n "$(on_device edge-1 ss -Htn state established "dport = :$device_port")" ]; }

# cpu_seconds PID...: prints the CPU seconds used by these processes and their finished children.
cpu_seconds() {
  local pid
  # After the command name, fields 12 to 15 of /proc/PID/stat are the user and system ticks of the process and of its children.
  for pid in "$@"; do sed 's/.*) //' "/proc/$pid/stat"; done |
    awk -v t="$(getconf CLK_TCK)" '{ s += $12 + $13 + $14 + $15 } END { printf "%.2f", s / t }'
}
# seconds_since NANOS: prints the seconds since that epoch time.
seconds_since() { awk -v a="$1" -v b="$(date +%s%N)" 'BEGIN { printf "%.2f", (b - a) / 1e9 }'; }
# subtract A B: prints A minus B.
subtract() { awk -v a="$1" -v b="$2" 'BEGIN { printf "%.2f", a - b }'; }
# peak_memory PID: prints the peak resident memory in MiB.
peak_memory() { awk '/^VmHWM:/ { printf "%.1f", $2 / 1024 }' "/proc/$1/status"; }

# measure_aion FILE: transfers the file, and prints three columns in seconds: until it is copied, until it is on disk, and the CPU time. The
# first is always "-", because AION delivers a file only once it is on disk. `send_and_wait` sets `transfer_seconds`.
measure_aion() {
  local cpu_before
  cpu_before=$(cpu_seconds "$sender_pid" "$receiver_pid")
  send_and_wait "$source_folder/$1"
  echo "- $transfer_seconds $(subtract "$(cpu_seconds "$sender_pid" "$receiver_pid")" "$cpu_before")"
  diff -r "$source_folder/$1" "$state"/homes/edge-2/Data/recorder_1/received/*/"$1" >&2 || fail "$1 has changed on its way."
  rm -rf "$state"/homes/edge-2/Data/recorder_1/received
}
# measure_ssh FILE COMMAND...: like measure_aion, for a command that copies over SSH.
measure_ssh() {
  local file=$1 cpu_before start_nanos copied
  shift
  cpu_before=$(cpu_seconds "$sshd_pid" $$)
  start_nanos=$(date +%s%N)
  on_device edge-1 "$@" "$source_folder/$file" "$(id -un)@$receiver_address:$target_folder/" >&2
  copied=$(seconds_since "$start_nanos")
  sync -f "$target_folder"
  echo "$copied $(seconds_since "$start_nanos") $(subtract "$(cpu_seconds "$sshd_pid" $$)" "$cpu_before")"
  rm -rf "${target_folder:?}/$file"
}
measure_transfer() { # PROGRAM FILE
  case $1 in
    AION) measure_aion "$2" ;;
    rsync*) measure_ssh "$2" rsync -r -e "ssh ${ssh_options[*]}" ;;
  esac
}

# compare FILE LABEL PROGRAM...: prints one table row per program, with the medians of all rounds.
compare() {
  local file=$1 label=$2 round program copied
  shift 2
  rm -f "$state"/times.*
  for ((round = 1; round <= rounds; round++)); do
    say "$label: round $round of $rounds ..."
    for program in "$@"; do
      sync -f "$state"
      measure_transfer "$program" "$file" >>"$state/times.$program"
    done
  done
  for program in "$@"; do
    copied="with its kanban, when it is on the disk"
    [ "$program" = AION ] || copied="$(awk '{ print $1 }' "$state/times.$program" | median %.2f) s"
    echo "| $label | $program | $copied | $(awk '{ print $2 }' "$state/times.$program" | median %.2f) s | $(awk '{ print $3 }' "$state/times.$program" | median %.2f) s |"
  done
}
