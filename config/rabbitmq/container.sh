#!/usr/bin/env bash
# Runs RabbitMQ in the official image, with the same repairs as for the distribution's packages. Used by pods, `make run` and Compose.
set -u
# shellcheck source=SCRIPTDIR/boot.sh
. /etc/rabbitmq/boot.sh

# Use the server's own start script, because the wrappers in Debian's package and in the image switch to another user.
export PATH=/usr/lib/rabbitmq/bin:/opt/rabbitmq/sbin:$PATH HOME=/var/lib/rabbitmq RABBITMQ_CONF_ENV_FILE=/etc/rabbitmq/rabbitmq-env.conf
export RABBITMQ_MNESIA_BASE=${RABBITMQ_MNESIA_BASE:-$HOME/mnesia} RABBITMQ_NODENAME=${RABBITMQ_NODENAME:-rabbit@${HOSTNAME%%.*}}
state=$HOME data_folder=$RABBITMQ_MNESIA_BASE report=/tmp/boot-report notices=/var/lib/aion/notices server_pid=''
version=$(basename "$(dirname "$(realpath "$(command -v rabbitmq-server)")")"/../plugins/rabbit-[0-9]*)

# Returns when RabbitMQ has started, and fails if it exits first.
start_server() {
  rm -f "$report"
  (rabbitmq_boot_settings /etc/rabbitmq "$report" && exec rabbitmq-server) &
  server_pid=$!
  until [ -e "$report" ]; do kill -0 "$server_pid" 2>/dev/null && sleep 0.2 || return 1; done
}
# Keep sending SIGTERM, because Erlang ignores it early in its startup.
stop_server() { while kill "$server_pid" 2>/dev/null; do sleep 1; done; }
save_version() { echo "$version" >"$HOME/version" && sync -f "$HOME"; }
is_same_version() { [ "$(cat "$HOME/version" 2>/dev/null)" = "$version" ]; }

# Retries a failed start with its output in a file, to find the cause. Data from another version is never moved aside, because RabbitMQ may
# reject it even if it is intact.
recover() {
  if start_server >/tmp/output 2>&1; then
    stop_server
    cp "$report" "$HOME/repairs"
    start_server
  else
    is_same_version && [ "$(free_megabytes)" -ge 1000 ] && reports_damage RabbitMQ "$(</tmp/output)" && start_with_empty_data "$data_folder" start_server stop_server &&
      echo "RabbitMQ could not start with its data, and has begun without them. They are in $moved_folder, with the kanban that waited." >>"$report"
  fi
}

trap 'stop_server; exit 0' TERM INT
# Erlang rejects a cookie file that fsGroup has made accessible to the group. Deleting it is safe, because no other node needs it.
rm -f "$HOME/.erlang.cookie" /tmp/repaired
undo_start_without "$data_folder" || exit 1
[ -d "$data_folder/$RABBITMQ_NODENAME" ] || save_version
start_server || recover || exit 1
# RabbitMQ does not sync all that it creates at its first start.
if is_same_version; then sync -f "$HOME"; else save_version; fi

# The report goes to the container's log, to AION's notices in a pod, and to the file for which scripts/lib/engine.sh waits.
cat "$report"
[ ! -s "$report" ] || [ ! -d "$notices" ] || { cp "$report" "$notices/.repaired.rabbitmq" && mv "$notices"/{.,}repaired.rabbitmq; }
mv "$report" /tmp/repaired
wait "$server_pid"
