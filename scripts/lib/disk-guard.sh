# shellcheck shell=bash
# Keeps a RabbitMQ before 4.3 from running on a full disk. Such a version ignores a failed write when it copies its write-ahead log into the
# queues' files, and then deletes that log (rabbitmq/ra#587). A kill loses nothing that RabbitMQ has confirmed on disk.
#
# The guard is a process of its own, `scripts/servers guard`. While the file run/no-space exists, only the guard starts RabbitMQ, and
# RabbitMQ has no pid file unless it is starting. Sourced by packages.sh.

# shellcheck disable=SC2154 # of boot.sh
wal_kb=$((wal_bytes / 1024))
# RabbitMQ may write two logs' worth at once: the next log, and the copy of the last one. The rest covers the time until the next check.
stop_below_kb=$((4 * wal_kb))
# The package's reserve is released after this long. By then the data-sweeper has had its chance without RabbitMQ.
release_reserve_after_seconds=60
# A stop this soon after the last one continues the same outage, and its alert keeps its time. The data-sweeper relies on that time
# (KanbanWatch), and may not have reconnected in between.
same_outage_seconds=60

# Prints the free space at which RabbitMQ may start. A start copies the existing logs, and opens a new one.
start_from_kb() {
  find "$state/rabbitmq/data/" -maxdepth 4 -name '*.wal' -exec du -k {} + 2>/dev/null |
    awk -v sum=$((stop_below_kb + wal_kb)) '{ sum += $1 } END { print sum }' || true
}
# Sets `free_kb`. Starts only one process, because the guard calls it all day.
read_free_kb() {
  local folder=$state/rabbitmq/data/
  [ -d "$folder" ] || folder=$state
  { read -r _ && read -r _ _ _ free_kb _; } < <(df -Pk "$folder")
}
data_free_kb() { local free_kb && read_free_kb && echo "$free_kb"; }
has_space_to_start() { [ "$(data_free_kb)" -ge "$(start_from_kb)" ]; }
is_stopped_for_space() { [ -e "$state/run/no-space" ]; }

# Succeeds unless the installed RabbitMQ is known to be 4.3 or newer. The folder of its main plugin names the version.
needs_disk_guard() {
  local plugin
  plugin=$(compgen -G "$(dirname "$(readlink -f "$(program rabbitmq-server)")")/../plugins/rabbit-[0-9]*") || return 0
  ! at_least 4.3 "${plugin##*-}"
}

# Starts the guard unless it runs. If there is too little space to start RabbitMQ, leaves that start to the guard.
ensure_disk_guard() {
  ! running "$state/run/disk-guard.pid" || { running "$state/run/rabbitmq.pid" || has_space_to_start || hold_rabbitmq; return 0; }
  clear_hold
  needs_disk_guard || return 0
  prepare_alerts
  running "$state/run/rabbitmq.pid" || has_space_to_start || hold_rabbitmq
  start_daemon "$state/run/disk-guard.pid" "$state/log/disk-guard.log" "$project/scripts/servers" guard --state "$state"
}

# Writes the guard's notices in advance as hidden files, because a full disk would not take their text.
prepare_alerts() {
  local folder
  folder=$(notices_folder) && mkdir -p "$folder" || return 0
  [ -s "$folder/.blocked.RabbitMQ" ] || echo "AION has stopped RabbitMQ, because its disk is almost full and a RabbitMQ before 4.3 would then lose kanban." \
    "Free disk space, and AION continues by itself. Kanban flow again from 1 GB." >"$folder/.blocked.RabbitMQ" || true
  [ -s "$folder/.maybe-lost.RabbitMQ" ] || echo "The disk filled before AION could stop RabbitMQ, so confirmed kanban may be lost." \
    "Look for incomplete flows in the kanban log. RabbitMQ 4.3 and newer do not have this defect." >"$folder/.maybe-lost.RabbitMQ" || true
}
# show_alert NAME: publishes a prepared notice. A hard link needs no disk space.
show_alert() {
  local folder
  folder=$(notices_folder) || return 0
  [ -e "$folder/$1" ] || ln "$folder/.$1" "$folder/$1" || true
}
# date_alert NAME: sets the time from which the alert counts.
date_alert() { touch -c "$(notices_folder)/.$1" 2>/dev/null || true; }

hold_rabbitmq() {
  ! is_stopped_for_space || return 0
  : >"$state/run/no-space"
  rm -f "$state/run/rabbitmq.pid"
  [ -n "${held_since:-}" ] || date_alert blocked.RabbitMQ
  show_alert blocked.RabbitMQ
}
clear_hold() { rm -f "$state/run/no-space" "$(notices_folder)/blocked.RabbitMQ"; }
describe_hold() {
  say "  RabbitMQ is stopped, because its disk has only $(($(data_free_kb) / 1000)) MB free and a RabbitMQ before 4.3 loses kanban on a full disk." \
    "AION starts RabbitMQ as soon as $(($(start_from_kb) / 1000 + 1)) MB are free."
}

# The guard's main loop. It runs until its pid file is gone. No failed write may end it.
guard_disk() {
  local free_kb starter='' held_since='' held_until=0 uptime tenths
  set +e
  trap '[ -z "$starter" ] || end_job "$starter"; exit 0' TERM
  until_true 5 test -s "$state/run/disk-guard.pid"
  while [ -s "$state/run/disk-guard.pid" ]; do
    read_free_kb || free_kb=$stop_below_kb
    [ "$free_kb" -ge "$stop_below_kb" ] || [ ! -e "$state/run/rabbitmq.pid" ] || kill_rabbitmq_for_space
    # Check ten times a second near the limit, and every 10 s far from it. That keeps up with a writer of 1 GB a second.
    tenths=$(((free_kb - stop_below_kb) / 100000))
    tenths=$((tenths < 1 ? 1 : tenths > 100 ? 100 : tenths))
    read_uptime
    if ! is_stopped_for_space; then
      [ $((uptime - held_until)) -lt "$same_outage_seconds" ] || held_since=''
    elif [ -z "$starter" ] || has_ended "$starter"; then
      starter='' tenths=10 held_since=${held_since:-$uptime} held_until=$uptime
      [ $((uptime - held_since)) -lt "$release_reserve_after_seconds" ] || rm -f "$state/reserve"
      if has_space_to_start; then
        resume_rabbitmq &
        starter=$! tenths=1
      fi
    fi
    sleep "$((tenths / 10)).$((tenths % 10))" &
    wait $!
  done
}

# Uses SIGKILL, because an orderly stop writes, and takes seconds. RabbitMQ may already have exited because of the full disk.
kill_rabbitmq_for_space() {
  local pid='' after_kb
  # Freeze it first, and kill it only after the hold, so that the service does not take the kill for a crash.
  ! running "$state/run/rabbitmq.pid" || { read -r pid _ <"$state/run/rabbitmq.pid" && kill -STOP -- "-$pid"; }
  after_kb=$(data_free_kb)
  hold_rabbitmq
  [ -z "$pid" ] || kill -KILL -- "-$pid"
  rm -f "$state/run/rabbitmq.pid"
  describe_hold
  # A full disk may show up to one log's size as free, namely the log that RabbitMQ has just deleted.
  [ $((free_kb < after_kb ? free_kb : after_kb)) -le $((wal_kb + 1024)) ] || return 0
  : >"$state/run/was-full"
  report_possible_loss
}
report_possible_loss() {
  say "  The disk filled before AION could stop RabbitMQ, so confirmed kanban may be lost."
  date_alert maybe-lost.RabbitMQ
  show_alert maybe-lost.RabbitMQ
}

# Repeats the alert once RabbitMQ runs, because an event expires after an hour and notifications need RabbitMQ.
repeat_possible_loss() { ! rm "$state/run/was-full" 2>/dev/null || report_possible_loss; }

# Runs as a job, so that the guard keeps watching during the start.
resume_rabbitmq() {
  # The pause keeps a start that fails for another reason from repeating at once.
  trap 'end_step; trap - EXIT; exit 0' TERM
  trap 'sleep 5' EXIT
  say "  The disk has space again, so AION starts RabbitMQ."
  rabbitmq_package_boot
  ! running "$state/run/rabbitmq.pid" || { trap - EXIT && clear_hold; }
}
