# shellcheck shell=bash
# Server startup code shared by scripts/lib/packages.sh and container.sh. Both set `state` to a folder on the disk that holds the data.

wal_bytes=16777216 # the size at which RabbitMQ starts a new write-ahead log

free_megabytes() { df -Pk "$state" | awk 'NR == 2 { print int($4 / 1000) }'; }

# rabbitmq_boot_settings FOLDER REPORT: call this in the subshell that starts RabbitMQ. It makes RabbitMQ's own VM run the two scripts in
# FOLDER, which saves starting two more VMs. The file REPORT is created when startup is complete, and lists the repairs.
# shellcheck disable=SC2089,SC2090 # Erlang reads the quotes
rabbitmq_boot_settings() {
  export AION_BEFORE_BOOT=$1/before-boot.script AION_AFTER_BOOT=$1/after-boot.script AION_BOOT_REPORT=$2 RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS
  export ERL_AFLAGS="-eval 'file:eval(os:getenv(\"AION_BEFORE_BOOT\"))'" ERL_ZFLAGS="-eval 'file:eval(os:getenv(\"AION_AFTER_BOOT\"))'"
  # Set the write-ahead log's size here. RabbitMQ 4.3 ignores the old key in rabbitmq.conf and uses 512 MB, and older versions reject the
  # new key.
  RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS+=" -rabbit quorum_wal_max_size_bytes $wal_bytes"
  # Preallocate the write-ahead log, so that most syncs write one block and skip the file system's journal. Don't do so on a nearly full
  # disk, where startup needs the space.
  [ "$(free_megabytes)" -lt 1500 ] || RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS+=" -ra wal_pre_allocate true"
  # When the write-ahead log is full, each queue copies its entries since its last snapshot, including those of acknowledged kanban. With
  # the default of 8,192 entries between snapshots, that is nearly all of them. A queue keeps the interval with which it was declared.
  RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS+=" -rabbit quorum_snapshot_interval 1024"
  # Erlang allocates its process table at startup. A device needs a few thousand entries, not RabbitMQ's default of a million.
  export RABBITMQ_MAX_NUMBER_OF_PROCESSES=131072
  # Don't bind Erlang's schedulers to cores, as RabbitMQ does by default. A kanban could then wait for a busy core while another is free.
  export RABBITMQ_SCHEDULER_BIND_TYPE=u
}

# reports_damage SERVER OUTPUT: succeeds if the output shows corrupt data and no problem with the machine. A killed server reports neither.
reports_damage() {
  local corruption_pattern machine_fault_pattern
  if [ "$1" = RabbitMQ ]; then
    corruption_pattern='BOOT FAILED|Kernel pid terminated|terminating (in do_|during )boot|is missing or damaged'
    machine_fault_pattern='\b(eacces|eaddrinuse|eagain|emfile|enfile|enomem|enospc|erofs|system_limit)\b|Cannot allocate|epmd.error|nodistribution|dist_port_already_used|timeout_waiting'
  else
    corruption_pattern="Bad file format|Unknown command|Unexpected end of file|AOF MANIFEST FILE ERROR|rror (in|reading the) RDB|Short read|RDB CRC error|No such file|is not the last file"
    machine_fault_pattern="Out Of Memory|Permission denied|Can't handle RDB format"
  fi
  grep -qE "$corruption_pattern" <<<"$2" && ! grep -qE "$machine_fault_pattern" <<<"$2"
}

# start_with_empty_data FOLDER START_FUNCTION STOP_COMMAND...: moves the data folder aside, sets `moved_folder` to its new path, and starts
# the server. If the server still fails, stops it and moves the folder back. The file FOLDER.trying records the new path meanwhile.
start_with_empty_data() {
  moved_folder=$1.damaged-$(date -u +%Y%m%dT%H%M%SZ)
  echo "$moved_folder" >"$1.trying" && sync "$1.trying" && mv -T "$1" "$moved_folder" || return 1
  if ! "$2"; then
    "${@:3}"
    undo_start_without "$1"
    return 1
  fi
  rm "$1.trying" && sync "${1%/*}"
}

# undo_start_without FOLDER: moves the data back. Also called before each start, in case start_with_empty_data was interrupted.
undo_start_without() {
  [ -e "$1.trying" ] || return 0
  [ ! -d "$(<"$1.trying")" ] || { rm -rf "$1" && mv -T "$(<"$1.trying")" "$1"; } || return 1
  rm "$1.trying"
}
