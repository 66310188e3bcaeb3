# shellcheck shell=bash
# Compares the time that AION and rsync take to transfer files from edge-1 to edge-2, two devices simulated by network namespaces. Source
# it after two-devices.sh, which defines helpers such as `at`, `both` and `send`, and set `rounds` to the number of repetitions.

sshd=$(PATH=$PATH:/usr/sbin command -v sshd || true)
{ [ -n "$sshd" ] && command -v rsync >/dev/null; } ||
  fail "rsync or an SSH server is missing." "sudo apt-get install rsync openssh-server"
from=$state/homes/edge-1/Data/sensor_1
copy=$state/edge-2/copy
ssh_options=(-F /dev/null -i "$state/key" -o StrictHostKeyChecking=no -o UserKnownHostsFile=/dev/null -o LogLevel=ERROR)

# make_file NAME BYTES: creates a file of incompressible data.
make_file() {
  mkdir -p "$(dirname "$from/$1")"
  head -c "$2" /dev/urandom >"$from/$1"
}

# both_ends: starts AION on both devices and an SSH server on edge-2. Sets the pids `sender`, `receiver` and `server`.
both_ends() {
  ssh-keygen -q -t ed25519 -N '' -f "$state/host"
  ssh-keygen -q -t ed25519 -N '' -f "$state/key"
  mkdir -p /run/sshd "$copy"
  ip netns exec "$(namespace edge-2)" "$sshd" -D -e -f /dev/null -o ListenAddress="$address" -h "$state/host" \
    -o AuthorizedKeysFile="$state/key.pub" -o StrictModes=no -o UsePAM=no -o PidFile=none 2>"$state/sshd.log" &
  server=$!
  # `both` starts AION on both devices, and `microservices` starts the programs that send and receive the files.
  both
  microservices
  until_true 60 connected || fail "The devices do not connect:" "$(tail -n 5 "$state"/edge-?/aion.log)"
}
connected() { [ -n "$(at edge-1 ss -Htn state established "dport = :$port")" ]; }

# spent PID...: prints the CPU seconds used by these processes and their finished children.
spent() {
  local pid
  for pid in "$@"; do sed 's/.*) //' "/proc/$pid/stat"; done |
    awk -v t="$(getconf CLK_TCK)" '{ s += $12 + $13 + $14 + $15 } END { printf "%.2f", s / t }'
}
# since NANOS: prints the seconds since that epoch time.
since() { awk -v a="$1" -v b="$(date +%s%N)" 'BEGIN { printf "%.2f", (b - a) / 1e9 }'; }
# less A B: prints A minus B.
less() { awk -v a="$1" -v b="$2" 'BEGIN { printf "%.2f", a - b }'; }
# peak PID: prints the peak resident memory in MiB.
peak() { awk '/^VmHWM:/ { printf "%.1f", $2 / 1024 }' "/proc/$1/status"; }

# with_aion FILE: transfers the file, and prints three columns in seconds: until it is copied, until it is on disk, and the CPU time. The
# first is always "-", because AION delivers a file only once it is on disk. `send` sets `taken`.
with_aion() {
  local before
  before=$(spent "$sender" "$receiver")
  send "$from/$1"
  echo "- $taken $(less "$(spent "$sender" "$receiver")" "$before")"
  diff -r "$from/$1" "$state"/homes/edge-2/Data/recorder_1/received/*/"$1" >&2 || fail "$1 has changed on its way."
  rm -rf "$state"/homes/edge-2/Data/recorder_1/received
}
# with_ssh FILE COMMAND...: like with_aion, for a command that copies over SSH.
with_ssh() {
  local file=$1 before began copied
  shift
  before=$(spent "$server" $$)
  began=$(date +%s%N)
  at edge-1 "$@" "$from/$file" "$(id -un)@$address:$copy/" >&2
  copied=$(since "$began")
  sync -f "$copy"
  echo "$copied $(since "$began") $(less "$(spent "$server" $$)" "$before")"
  rm -rf "${copy:?}/$file"
}
with() { # PROGRAM FILE
  case $1 in
    AION) with_aion "$2" ;;
    rsync*) with_ssh "$2" rsync -r -e "ssh ${ssh_options[*]}" ;;
  esac
}

# compare FILE LABEL PROGRAM...: prints one table row per program, with the medians of all rounds.
compare() {
  local file=$1 what=$2 round program copied
  shift 2
  rm -f "$state"/times.*
  for ((round = 1; round <= rounds; round++)); do
    say "$what: round $round of $rounds ..."
    for program in "$@"; do
      sync -f "$state"
      with "$program" "$file" >>"$state/times.$program"
    done
  done
  for program in "$@"; do
    copied="with its kanban, when it is on the disk"
    [ "$program" = AION ] || copied="$(awk '{ print $1 }' "$state/times.$program" | median %.2f) s"
    echo "| $what | $program | $copied | $(awk '{ print $2 }' "$state/times.$program" | median %.2f) s | $(awk '{ print $3 }' "$state/times.$program" | median %.2f) s |"
  done
}
