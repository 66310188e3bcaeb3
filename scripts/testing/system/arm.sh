# shellcheck shell=bash
# Tests the arm64 Debian package on a Debian 13 for arm64 under QEMU. This shows that AION's Java, its native Linux calls and its Python packages work
# there. It does not test speed, or ARM's weaker memory ordering. Sourced by scripts/system-test.

arm_root=$work/arm
arm_binfmt=/usr/lib/binfmt.d/qemu-aarch64.conf
arm_patience=1500

arm_missing() { # succeeds and prints the reason if this machine can't emulate arm64
  [ "$(uname -m)" = x86_64 ] || { echo "it is for machines with amd64"; return; }
  [ "$(id -u)" -eq 0 ] || { echo "only root can run it"; return; }
  { [ -f "$arm_binfmt" ] && command -v mmdebstrap; } >/dev/null ||
    { echo "it needs QEMU (sudo apt-get install qemu-user-static mmdebstrap)"; return; }
  return 1
}

# emulated COMMAND...: runs the command in namespaces that can execute arm64 programs. Its processes, its mounts and the QEMU registration end with
# it.
emulated() {
  # shellcheck disable=SC2016 # of that shell
  unshare --mount --pid --fork --kill-child --mount-proc sh -ec '
    mount -t binfmt_misc binfmt_misc /proc/sys/fs/binfmt_misc
    [ -e /proc/sys/fs/binfmt_misc/qemu-aarch64 ] || cat "$0" >/proc/sys/fs/binfmt_misc/register
    "$@"' "$arm_binfmt" "$@"
}

# on_arm COMMAND...: runs the command as root on that Debian. It emulates the CPU of a Raspberry Pi 4, because QEMU's default CPU signs pointers,
# which is slow. Erlang's JIT compiler needs +JMsingle under QEMU.
on_arm() {
  # shellcheck disable=SC2016 # of that shell
  emulated sh -ec '
    mount --bind "$0" "$0" # Java finds a disk by its mount point
    mount -t proc proc "$0/proc" && mount --rbind /dev "$0/dev" && mount --rbind /sys "$0/sys" && exec chroot "$0" "$@"' "$arm_root" \
    env -i PATH=/usr/sbin:/usr/bin HOME=/root LANG=C.UTF-8 QEMU_CPU=cortex-a72 ERL_FLAGS='+JMsingle true' AION_READY_LIMIT="$arm_patience" "$@"
}

arm_down() {
  ! running "$own/arm.pid" || kill -KILL -- "-$(pid_in "$own/arm.pid")" || true
  stop "$own/office.pid" 120
  [ ! -d "$own/office" ] || "$here/servers" forget --state "$own/office" >/dev/null 2>&1 || true
}

# Only unpacks Debian's packages, because their maintainer scripts would take longer under QEMU than the rest of the test.
a_debian_for_arm64_is_made() {
  # shellcheck disable=SC2016 # of the hook
  TO=$own mmdebstrap --quiet --architectures=arm64 --variant=extract --skip=check/qemu \
    --include='?essential' --include=adduser,mawk,procps,rabbitmq-server,redis-server,python3-venv \
    --extract-hook='cd "$TO" && APT_CONFIG=$MMDEBSTRAP_APT_CONFIG apt-get -qq download openjdk-25-jdk-headless' \
    trixie "$arm_root" 2>"$own/said" || bad "$(tail -n 20 "$own/said")"
  dpkg-deb -x "$own"/openjdk-25-jdk-headless_*.deb "$own/jdk"
  cp "$arm_root/usr/share/base-passwd/passwd.master" "$arm_root/etc/passwd"
  cp "$arm_root/usr/share/base-passwd/group.master" "$arm_root/etc/group"
  ln -s mawk "$arm_root/usr/bin/awk"
  cat "$arm_root"/usr/share/ca-certificates/mozilla/*.crt >"$arm_root/etc/ssl/certs/ca-certificates.crt" # pip reads it also offline
  printf '127.0.0.1 localhost %s\n' "$(uname -n)" >"$arm_root/etc/hosts"
  same "$(on_arm uname -m)" aarch64
}

the_package_for_arm64_installs() {
  if [ -z "${arm_deb:-}" ]; then
    "$here/package" --platform linux/arm64 --jmods "$own/jdk/usr/lib/jvm/java-25-openjdk-arm64/jmods" 2>"$own/said" || bad "$(cat "$own/said")"
    arm_deb=$(echo "$project"/target/aion_*_arm64.deb)
  fi
  cp "$arm_deb" "$arm_root/root/aion.deb"
  on_arm dpkg --force-depends -i /root/aion.deb >"$own/said" 2>&1 || bad "$(cat "$own/said")"
  # Provides the wheels in advance, as for a device without internet.
  PYTHON=3.13 PLATFORM=linux/arm64 "$project/microservices/run" --wheels "$arm_root/root/state/home/ready-made/wheels" folder
}

# Starts two devices: a `folder` connector on ARM sends its files to an office that runs natively on this machine.
aion_starts_on_arm64() {
  local arm_ports office_ports
  arm_ports=$(free_base) office_ports=$(free_base)
  cat >"$own/office.yml" <<T
deviceName: office
devices: {pi: {}}
microservices:
  archive: {command: [sleep, "100000"]}
T
  cat >"$arm_root/root/services.yml" <<T
deviceName: pi
devices: {office: {addr: 127.0.0.1, aionPort: $((office_ports + 12))}}
microservices:
  scans:
    readyMade: {folder: {path: in}}
    nextService: {default: [{name: archive, device: office}]}
  control: {startup: yes, always: yes, cycle: 10ms, command: [sleep, "100000"]}
T
  mkdir -p "$arm_root/root/state/home/config"
  # With the file in place, `aion run` has nothing to apply. Under QEMU, applying it would exceed aionctl's timeout.
  cp "$arm_root/root/services.yml" "$arm_root/root/state/home/config/"
  echo 'rules: [{folder: Data/camera_1, pattern: "old*", olderThan: 1s}]' >"$arm_root/root/state/home/config/data-sweeper.yml"
  start_daemon "$own/office.pid" "$own/office.log" env AION_READY_LIMIT="$arm_patience" "$here/run" --provider packages --state "$own/office" --ports "$office_ports" \
    --services "$own/office.yml" -- sh -c 'echo running && exec sleep infinity'
  start_daemon "$own/arm.pid" "$own/arm.log" bash -c "$(declare -p arm_root arm_binfmt arm_patience; declare -f emulated on_arm); on_arm \"\$@\"" arm \
    JDK_JAVA_OPTIONS=-Xlog:class+load:/root/classes-%p.log aion run --provider packages --state /root/state --ports "$arm_ports" /root/services.yml -- sh -c 'echo running && exec sleep infinity'
  has_started office
  has_started arm
  echo "$office_ports" >"$own/office.ports"
}
has_started() { # NAME
  until_true $((2 * arm_patience)) runs_or_has_ended "$1" || true
  grep -qx running "$own/$1.log" || bad "$(tail -n 30 "$own/$1.log")"
}
runs_or_has_ended() { grep -qx running "$own/$1.log" || gone "$own/$1.pid"; }

# arm_aionctl ARGUMENT...: runs this machine's aionctl against the emulated AION, because the package's aionctl is slow under QEMU.
arm_aionctl() { STATE=$arm_root/root/state "$here/aionctl" "$@" --timeout=300s; }

# has_loaded CLASS: asserts that AION loaded the class. If native calls are unavailable, AION silently falls back and never loads it.
has_loaded() { grep -qF ".$1 " "$arm_root"/root/classes-*.log || bad "AION has not used the native calls of $1"; }

# Retries, because Java's first handshakes under QEMU exceed the timeout of a join.
arm64_joins_another_device() { until_true "$arm_patience" joins || bad "$(cat "$own/said")"; }
joins() {
  local code
  code=$(STATE=$own/office "$here/aionctl" device invite --allow archive --address "127.0.0.1:$(($(cat "$own/office.ports") + 12))" 2>"$own/said") &&
    arm_aionctl device join "$code" >"$own/said" 2>&1
}

a_file_goes_from_a_ready_made_on_arm64_to_another_device() {
  mkdir -p "$arm_root/root/state/home/Data/scans_1/in"
  head -c 3000000 /dev/urandom >"$own/刷.bin"
  cp "$own/刷.bin" "$arm_root/root/state/home/Data/scans_1/in/"
  until_true "$arm_patience" file_has_arrived || bad "$(arm_aionctl explain scans)" "$(tail -n 20 "$arm_root/root/state/log/all-in-one.log")"
  has_loaded "LinuxFile\$NativeHandles"
}
file_has_arrived() { sleep 2 && cmp -s "$own/刷.bin" "$(find "$own/office/home/Data" -name 刷.bin -print -quit)"; }

# The open flags O_DIRECTORY and O_NOFOLLOW have different values on arm64.
the_sweeper_deletes_on_arm64() {
  local data=$arm_root/root/state/home/Data
  mkdir -p "$data/camera_1/monday" "$arm_root/root/elsewhere"
  touch "$arm_root/root/elsewhere/old.jpg" "$data"/camera_1/monday/{new,old}.jpg
  ln -s /root/elsewhere "$data/camera_1/link"
  # The sweeper keeps a new file for a minute.
  until_true "$arm_patience" swept "$data/camera_1/monday/old.jpg" || bad "$(arm_aionctl sweep plan)"
  same "$(ls "$data/camera_1/monday")" new.jpg
  same "$(ls "$arm_root/root/elsewhere")" old.jpg
  has_loaded LinuxFolder
}
swept() { sleep 10 && arm_aionctl sweep now >/dev/null && [ ! -e "$1" ]; }

# The system call for time slices has a different number on arm64. Linux shows time slices since 6.12.
a_cycle_gets_a_short_time_slice_on_arm64() {
  grep -q '^se.slice' /proc/self/sched || { left_out "time slices: this kernel has none"; return; }
  until_true 120 has_short_slice || bad "control has not got it:" "$(tail -n 20 "$arm_root/root/state/log/all-in-one.log")"
}
has_short_slice() {
  local process
  for process in $(pgrep -f 'sleep 100000'); do
    [ "$(readlink "/proc/$process/root")" != "$arm_root" ] || ! grep -qsE '^se.slice +: +100000$' "/proc/$process/sched" || return 0
  done
  return 1
}
