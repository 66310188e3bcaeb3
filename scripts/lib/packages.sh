# shellcheck shell=bash
# RabbitMQ and Redis of the distribution's packages as private instances: own data folder, ports, Erlang node name,
# cookie and name service (epmd), so that no system service and no other instance notices them. Sourced after state.sh.

# shellcheck source=SCRIPTDIR/../../config/rabbitmq/boot.sh
. "$project/config/rabbitmq/boot.sh"
# shellcheck source=SCRIPTDIR/repair.sh
. "$project/scripts/lib/repair.sh"
# shellcheck source=SCRIPTDIR/disk-guard.sh
. "$project/scripts/lib/disk-guard.sh"

# The package's wrappers in /usr/sbin change user and home; those in /usr/lib/rabbitmq/bin do not.
# AION_PROGRAMS is for tests: where programs are looked for.
programs=${AION_PROGRAMS-/usr/lib/rabbitmq/bin:$PATH:/usr/local/sbin:/usr/sbin:/sbin:/opt/homebrew/sbin:/opt/homebrew/bin}

program() { PATH=$programs type -P "$1" || true; }

packages_missing() {
  local missing=()
  [ -n "$(program rabbitmq-server)" ] && [ -n "$(program epmd)" ] || missing+=(rabbitmq-server)
  [ -n "$(program redis-server)" ] || missing+=(redis-server)
  echo "${missing[*]}"
}

# packages_usable: true when they are installed, after installing them where that is allowed; else `why` says why not.
packages_usable() {
  local missing
  missing=$(packages_missing)
  [ -z "$missing" ] || install_packages "$missing" || return 1
  missing=$(packages_missing)
  [ -z "$missing" ] || { why="not installed: $missing (sudo apt-get install $missing)"; return 1; }
  # Those that have run here are new enough.
  [ "$(kept servers)" = packages ] || missing=$(packages_too_old)
  [ -z "$missing" ] || { why="too old: $missing"; return 1; }
}

# packages_too_old: as on Debian 11 and Ubuntu 22.04. The folder of a RabbitMQ from packages names its version, and costs no start of Erlang.
packages_too_old() {
  local rabbitmq redis
  rabbitmq=$(printf '%s\n' "$(dirname "$(program rabbitmq-server)")"/../lib/rabbitmq_server-* | sort -V | tail -n 1)
  [ ! -d "$rabbitmq" ] || at_least 3.10 "${rabbitmq##*-}" || printf %s "RabbitMQ ${rabbitmq##*-} (3.10 or newer is needed) "
  redis=$(redis_package_version)
  at_least 6.2 "$redis" || printf %s "Redis $redis (6.2 or newer is needed)"
}
at_least() { printf '%s\n' "$1" "$2" | sort -VC; }

packages_prepare() { packages_usable || fail "RabbitMQ and Redis from packages: $why"; }

packages_down() {
  stop "$state/run/redis.pid" 15
  # The guard also watches RabbitMQ's stop. It may have begun another start meanwhile.
  rabbitmq_package_stop
  stop "$state/run/disk-guard.pid" 15
  rabbitmq_package_stop
  clear_hold
}

# Erlang drops a SIGTERM that comes early in its start, and RabbitMQ's script passes on only the first one. So Erlang is asked again.
rabbitmq_package_stop() {
  local file=$state/run/rabbitmq.pid tries limit=40
  for tries in {1..20}; do
    running "$file" || break
    if [ "$tries" = 1 ]; then kill -TERM "$(pid_in "$file")"; else signal_children "$(pid_in "$file")"; fi 2>/dev/null || true
    until_true 2 gone "$file" || limit=$((limit - 2))
  done
  stop "$file" "$limit"
  stop "$state/run/epmd.pid" 5
}
signal_children() {
  local children=()
  read -r -a children <"/proc/$1/task/$1/children" || true
  [ ${#children[@]} -eq 0 ] || kill -TERM "${children[@]}"
}

packages_state() { # rabbitmq|redis
  if running "$state/run/$1.pid"; then echo "running, pid $(pid_in "$state/run/$1.pid")"; else echo stopped; fi
}

packages_rabbitmq_up() {
  ensure_disk_guard
  is_stopped_for_space || rabbitmq_package_boot
  ! is_stopped_for_space || describe_hold
}

# Also succeeds if the disk guard interrupts the start.
rabbitmq_package_boot() {
  if running "$state/run/rabbitmq.pid" && until_true 60 rabbitmq_answers_or_ended && running "$state/run/rabbitmq.pid"; then
    keep rabbitmq "$(rabbitmq_version)"
    good "RabbitMQ $(rabbitmq_version) was already up"
    return 0
  fi
  rabbitmq_package_stop
  refuse_taken amqp management stream distribution epmd
  rabbitmq_prepare_folder
  rabbitmq_instance "listeners.tcp.local = 127.0.0.1:$(port amqp)" \
    "management.tcp.ip = 127.0.0.1" "management.tcp.port = $(port management)" \
    "stream.listeners.tcp.local = 127.0.0.1:$(port stream)" >"$state/rabbitmq/conf.d/10-instance.conf"
  start_daemon "$state/run/epmd.pid" "$state/log/epmd.log" "$(program epmd)" -address 127.0.0.1 -port "$(port epmd)"
  rabbitmq_package_try || {
    [ -e "$state/run/rabbitmq.pid" ] || ! is_stopped_for_space || return 0
    local cause
    cause=$(other_rabbitmq)
    # The data of another version are whole: a person can still go back to it.
    { [ -z "$cause" ] && start_without RabbitMQ "$state/rabbitmq/data" "the kanban that waited" rabbitmq_package_try; } ||
      fail "RabbitMQ did not start." "$(log_of rabbitmq "$state/log")" ${cause:+"$cause"}
  }
  [ ! -s "$state/run/boot-report" ] || notice repaired.rabbitmq "$(cat "$state/run/boot-report")"
  repeat_possible_loss
  # RabbitMQ does not sync all that it makes at its first start.
  [ -n "$(kept rabbitmq)" ] || find "$state/rabbitmq" ! -type l -exec sync {} + 2>/dev/null || true
  keep rabbitmq "$(rabbitmq_version)"
  good "RabbitMQ $(rabbitmq_version) on 127.0.0.1:$(port amqp) ${dim}(package, private instance)${plain}"
}

rabbitmq_package_try() {
  local printed_before
  printed_before=$(stat -c %s "$state/log/rabbitmq.out" 2>/dev/null || echo 0)
  : >"$state/log/rabbitmq-start.log"
  (trap : INT TERM HUP && rabbitmq_package_start)
  step "RabbitMQ starts" "$state/log/rabbitmq-start.log" await_rabbitmq_package "$printed_before"
}

# other_rabbitmq: what to do where the data are of another version, as after an upgrade of the system. A much newer one refuses them.
other_rabbitmq() {
  local before installed
  [ "$(kept servers)" = packages ] || return 0 # its first start
  before=$(kept rabbitmq)
  installed=$("$(program rabbitmqctl)" version 2>/dev/null | tail -n 1) || true
  [ -n "$installed" ] && [ "$installed" != "$before" ] || return 0
  printf '%s\n' "RabbitMQ $installed is installed. The last one that ran here was ${before:-perhaps another one}, and a newer one may refuse its data" \
    "(its log then says: required feature flag not enabled). To begin with empty queues, stop AION, move this folder away, and start AION:" \
    "  $state/rabbitmq/data" "The kanban that waited stay in that folder."
}

rabbitmq_package_start() {
  local data=$state/rabbitmq/data
  export HOME=$state/rabbitmq RABBITMQ_CONF_ENV_FILE=$project/config/rabbitmq/rabbitmq-env.conf
  export RABBITMQ_NODENAME
  RABBITMQ_NODENAME=aion-$(cat "$state/id")@localhost
  export RABBITMQ_MNESIA_BASE=$data RABBITMQ_LOG_BASE=$state/log
  export RABBITMQ_FEATURE_FLAGS_FILE=$data/feature_flags RABBITMQ_PLUGINS_EXPAND_DIR=$data/plugins
  export RABBITMQ_CONFIG_FILE=$project/config/rabbitmq/rabbitmq.conf
  export RABBITMQ_CONFIG_FILES="$state/rabbitmq/conf.d/*.conf"
  export RABBITMQ_ENABLED_PLUGINS_FILE=$project/config/rabbitmq/enabled_plugins
  export RABBITMQ_PID_FILE=$state/run/beam.pid
  # By default, a crash leaves an image of RabbitMQ's memory, with kanban in it, in the current folder.
  export ERL_CRASH_DUMP=${ERL_CRASH_DUMP:-/dev/null}
  export RABBITMQ_DIST_PORT ERL_EPMD_PORT ERL_EPMD_ADDRESS=127.0.0.1
  RABBITMQ_DIST_PORT=$(port distribution)
  ERL_EPMD_PORT=$(port epmd)
  # With UTF-8 it hands the system other names of folders than it was given, can't ask for the free space of one with an umlaut,
  # and then does without that check.
  export LC_ALL=C
  export RABBITMQ_SERVER_ADDITIONAL_ERL_ARGS="-kernel inet_dist_use_interface {127,0,0,1}"
  rm -f "$state/run/boot-report"
  rabbitmq_boot_settings "$project/config/rabbitmq" "$state/run/boot-report"
  find_moved_queues "$data/$RABBITMQ_NODENAME"
  start_daemon "$state/run/rabbitmq.pid" "$state/log/rabbitmq.out" "$(program rabbitmq-server)"
}
await_rabbitmq_package() { # BYTES-OF-EARLIER-STARTS
  local limit=${AION_READY_LIMIT:-120}
  until_true "$limit" rabbitmq_checked_or_ended || { echo "It runs, but has not answered within $limit s. AION_READY_LIMIT sets that time." && return 1; }
  running "$state/run/rabbitmq.pid" || { tail -c "+$(($1 + 1))" "$state/log/rabbitmq.out" | rabbitmq_cause && return 1; }
}

# rabbitmq_cause: one line for the hundreds on standard input. The system's own error says most. Next come RabbitMQ's first complaint,
# and the term that ended its boot.
rabbitmq_cause() {
  awk '
    BEGIN {
      meaning["eaddrinuse"] = "Another program uses one of its ports"
      meaning["enospc"] = "The disk is full"
      meaning["erofs"] = "The disk is read-only"
      meaning["eacces"] = "It may not open a file or a port"
      meaning["emfile"] = "It may not open enough files (ulimit -n)"
      meaning["enomem"] = "There is not enough memory"
    }
    { for (code in meaning) if (!system_error && $0 ~ "[{, ]" code "[}, ]") system_error = meaning[code] " (" code "). " }
    { logged = sub(/^.*\[error\] <[0-9.]+> /, "") }
    logged && !complaint && !boot && /^[A-Z][a-z]/ { complaint = $0 }
    boot == 1 && !NF { boot = 2 }
    boot == 1 && !/^=+/ { term = term " " $0 }
    /^BOOT FAILED/ && !boot { boot = 1 }
    NF { last = $0 }
    END {
      cause = complaint ? complaint : term ? term : last
      gsub(/[ \t\r]+/, " ", cause)
      sub(/^ /, "", cause)
      print system_error (cause ? substr(cause, 1, 200) : "It exited without printing a cause.")
    }'
}

# find_moved_queues FOLDER: RabbitMQ 3.10 keeps the whole path of its folder with each quorum queue, and does not find the queue
# once the folder has moved. A path with signs that Erlang writes in another way stays as it is.
find_moved_queues() {
  local file
  [[ $1 != *[!A-Za-z0-9/._@\ -]* ]] || return 0
  for file in "$1"/{quorum,coordination}/*/*/config; do
    [ ! -f "$file" ] || grep -qF "\"$1/" "$file" ||
      sed -i "s|\"[^\"]*/rabbitmq/data/${1##*/}/|\"$1/|" "$file"
  done
}
rabbitmq_answers_or_ended() { rabbitmq_answers || ! running "$state/run/rabbitmq.pid"; }
rabbitmq_checked_or_ended() { { [ -e "$state/run/boot-report" ] && rabbitmq_answers; } || ! running "$state/run/rabbitmq.pid"; }

packages_redis_up() {
  if running "$state/run/redis.pid" && until_true 30 redis_answers; then
    good "Redis was already up"
    return 0
  fi
  refuse_taken redis
  mkdir -p "$state/redis"
  redis_user >"$state/redis/user.conf"
  undo_start_without "$state/redis/appendonlydir"
  redis_mend_manifest
  redis_package_start || { redis_package_repair && redis_package_start; } ||
    start_without Redis "$state/redis/appendonlydir" "static kanban and the states of rules" redis_package_start ||
    fail "Redis did not start." "$(tell_log "$state/log/redis.log")"
  good "Redis $(redis_package_version) on 127.0.0.1:$(port redis) ${dim}(package, private instance)${plain}"
}

redis_package_start() {
  start_daemon "$state/run/redis.pid" "$state/log/redis.log" env "PATH=$programs:$PATH" sh "$project/config/redis/start.sh" \
    "$state/redis" "$(port redis)" --include "$state/redis/user.conf" --bind 127.0.0.1 --daemonize no
  until_true "${AION_READY_LIMIT:-30}" redis_answers_or_ended && running "$state/run/redis.pid"
}
redis_answers_or_ended() { redis_answers || ! running "$state/run/redis.pid"; }
redis_package_repair() {
  ! running "$state/run/redis.pid" || return 1
  (cd "$state/redis" && PATH=$programs:$PATH && sh -c "$redis_repair") >>"$state/log/redis.log" 2>&1 || return 1
  say_repaired "$state/redis/appendonlydir.damaged"
}

redis_package_version() { "$(program redis-server)" --version | sed 's/.* v=\([^ ]*\).*/\1/'; }

# refuse_taken NAME...: a port of ours that somebody else has taken since.
refuse_taken() {
  local name advice="remove $state/ports: other ports are chosen then"
  [ -z "${base:-}" ] || advice="take other ports ($other_ports)"
  for name in "$@"; do
    ! open_port "$(port "$name")" || fail "Port $(port "$name") ($name) is used by another program now." \
      "Stop that program, or $advice. Your data is kept."
  done
}
