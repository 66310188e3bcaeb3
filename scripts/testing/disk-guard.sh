# shellcheck shell=bash
# Tests the disk guard with the distribution's RabbitMQ on a small file system. Sourced by scripts/test, after
# repair.sh.

# Mounts a tmpfs for the state. Fails without root, or if RabbitMQ needs no guard.
small_disk_parts() { # NAME
  local disk=$work/state-parts-$1
  mkdir "$disk"
  mount -t tmpfs -o size=1400m small "$disk" 2>/dev/null || { left_out "needs root"; return 1; }
  # shellcheck disable=SC2064 # `disk` is local
  trap "\"$here/servers\" forget --state \"$disk\" 2>/dev/null; umount -l \"$disk\"" EXIT
  repair_parts "$1" || return 1
  needs_disk_guard || { left_out "RabbitMQ is 4.3 or newer"; return 1; }
}
fill_disk() { head -c "$1" /dev/zero >>"$state/video" 2>/dev/null || true; } # SIZE
leave_free_kb() { fallocate -l $(($(data_free_kb) - $1))K "$(mktemp "$state/video.XXXX")"; }
has_alert() { [ -s "$state/home/notices/$1" ]; }
resumes_with_kanban() {
  rm "$state"/video*
  until_true 120 test ! -e "$state/home/notices/blocked.RabbitMQ" || bad "$(cat "$state/log/disk-guard.log")"
  holds_kanban kept
}

test_disk_guard_stops_rabbitmq_in_time_and_starts_it_again() {
  small_disk_parts guard || return 0
  starts rabbitmq
  declare_queue kept quorum && publish kept
  leave_free_kb $((stop_below_kb + 20000))
  holds_kanban kept
  until has_alert blocked.RabbitMQ; do
    [ "$(data_free_kb)" -gt 0 ] || bad "RabbitMQ runs on a full disk"
    # Fills at most 50 MB per second.
    fill_disk 5MB && sleep 0.1
  done
  fill_disk 1GB
  until_true 5 none_open "$(port amqp)" || bad "RabbitMQ still runs"
  resumes_with_kanban
  ! has_alert maybe-lost.RabbitMQ || bad "the guard was in time"

  # The guard can't prevent a disk from filling all at once, but must report it.
  kill -STOP "$(pid_in "$state/run/disk-guard.pid")"
  fill_disk 2GB
  kill -CONT "$(pid_in "$state/run/disk-guard.pid")"
  until_true 10 has_alert maybe-lost.RabbitMQ || bad "nothing says that kanban may be lost"
}

test_disk_guard_does_not_start_rabbitmq_on_a_full_disk() {
  small_disk_parts no-start || return 0
  starts rabbitmq
  declare_queue kept quorum && publish kept
  packages_down
  leave_free_kb 1500
  starts rabbitmq
  has "$(cat "$own/err")" "1 MB free"
  has_alert blocked.RabbitMQ || bad "no alert"
  gone "$state/run/rabbitmq.pid" || bad "RabbitMQ was started"
  resumes_with_kanban
}
