# shellcheck shell=bash
# Recovers the RabbitMQ and Redis of the distribution's packages after a power cut. The repairs of RabbitMQ's files are in
# config/rabbitmq/before-boot.script. Sourced by packages.sh.

# Runs before each start of RabbitMQ.
rabbitmq_prepare_folder() {
  # Move the data back if start_without (below) was interrupted.
  undo_start_without "$state/rabbitmq/data"
  # `kept` reads values that are saved after a successful start. If those values are missing and the data has no queues, the first start was
  # interrupted.
  if [ -z "$(kept servers)$(kept rabbitmq)" ] && [ -d "$state/rabbitmq/data" ] && ! rabbitmq_has_queues; then
    rm -rf "$state/rabbitmq"/{data,spare}
    say "  RabbitMQ's first start was interrupted. It has no queues yet, so AION resets it."
  fi
  mkdir -p "$state/rabbitmq"/{conf.d,data}
}

rabbitmq_has_queues() {
  [ -n "$(cd "$state/rabbitmq/data" && find . \( -path '*/quorum/*/*/*' -o -path '*/stream/*' -o -path '*/queues/*' \) -print -quit)" ]
}

# Rebuilds Redis's manifest if it is empty. The manifest only lists the latest base file and the incremental files. After a restore, the
# base file is appendonly.aof.
redis_mend_manifest() (
  cd "$state/redis/appendonlydir" 2>/dev/null && [ -e appendonly.aof.manifest ] && [ ! -s appendonly.aof.manifest ] || exit 0
  {
    { [ ! -e appendonly.aof ] || echo appendonly.aof; compgen -G 'appendonly.aof.*.base.*' | sort -V || true; } | tail -n 1
    compgen -G 'appendonly.aof.*.incr.aof' | sort -V || true
  } | awk -F. '{ print "file", $0, "seq", ($3 ? $3 : 1), "type", ($4 == "incr" ? "i" : "b") }' >appendonly.aof.manifest
  notice repaired.redis "Redis's manifest (its list of data files) was empty, which can happen after a power cut. AION rebuilt it."
)

# start_without SERVER FOLDER CONTENT START: the last resort for a server that fails to start. Starts the server without its data, but only
# if another attempt fails and reports corruption. A kill, a full disk or a wrong setting therefore never moves the data aside.
#
# SERVER is RabbitMQ or Redis. FOLDER holds the data, and CONTENT describes that data for the operator. START is the function that starts
# the server.
start_without() {
  local moved_folder log=$state/log/redis.log
  [ "$1" = Redis ] || log=$state/log/rabbitmq.out
  # `gone` succeeds if the process of that pid file has exited.
  gone "$state/run/${1,,}.pid" && [ -d "$2" ] && [ "$(free_megabytes)" -ge 1000 ] || return 1
  # Log this attempt to a fresh file, because the service may not be allowed to read the journal.
  [ ! -e "$log" ] || mv "$log" "$log.before" || return 1
  if AION_LOGS='' "$4"; then
    # The server works after all. If it should log to the journal, restart it that way.
    [ "${AION_LOGS:-}" != journal ] || { stop "$state/run/${1,,}.pid" 40 && "$4"; }
    return
  fi
  reports_damage "$1" "$(<"$log")" || return 1
  # start_with_empty_data moves FOLDER to a new path, stores that path in `moved_folder`, and runs START. If START fails, it moves FOLDER
  # back.
  gone "$state/run/${1,,}.pid" && start_with_empty_data "$2" "$4" stop "$state/run/${1,,}.pid" 5 || return 1
  notice "repaired.${1,,}" "$1 could not start with its data, and has started empty. The old data, including $3, is in $moved_folder."
}
