# shellcheck shell=bash
# Tests the recovery of servers after a power cut or a hang. Sourced by scripts/test.

# Prepares a state folder. Fails if the server packages are not installed.
repair_parts() { # NAME
  server_parts "$1"
  [ -z "$(packages_missing)" ] || { left_out "not installed: $(packages_missing)"; return 1; }
  mkdir "$state/home"
  cd "$state/log" || exit # for core files
  write_properties "$(amqp_url)" "$(management_url)" "$(redis_url)"
}
starts() { ("packages_$1_up") 2>"$own/err" || bad "$(cat "$own/err")"; }
cut_power() { kill -KILL -- "-$(pid_in "$state/run/rabbitmq.pid")" && until_true 30 none_open "$(port distribution)"; }
declare_queue() { management "$state" PUT "/queues/default/$1" '{"durable":true,"arguments":{"x-queue-type":"'"$2"'"}}' || bad "$1 was not declared"; }
publish() {
  same "$(management "$state" POST /exchanges/default/amq.default/publish \
    '{"properties":{"delivery_mode":2},"routing_key":"'"$1"'","payload":"kanban","payload_encoding":"string"}')" '{"routed":true}'
}
holds_kanban() { has "$(management "$state" POST "/queues/default/$1/get" '{"count":1,"ackmode":"ack_requeue_true","encoding":"auto"}')" '"kanban"'; }
folder_of_queue() { dirname "$(grep -l "default_$1" "$state"/rabbitmq/data/*/quorum/*/*/config)"; }
before_boot() {
  HOME=$state/rabbitmq RABBITMQ_MNESIA_BASE=$state/rabbitmq/data RABBITMQ_NODENAME=aion-$(cat "$state/id")@localhost \
    "$(program erl)" -noshell -eval "ok = file:eval(\"$project/config/rabbitmq/before-boot.script\"), halt()." >&2
}

test_repair_of_rabbitmq_keeps_confirmed_kanban() {
  repair_parts cut || return 0
  local queue data
  data=$state/rabbitmq/data/aion-$(cat "$state/id")@localhost
  # Imitates an interrupted first start.
  mkdir -p "$data" && echo half >"$data/schema.DAT"
  starts rabbitmq
  for queue in kept:quorum fast:classic log:stream; do declare_queue "${queue%:*}" "${queue#*:}" && publish "${queue%:*}"; done
  declare_queue unelected quorum
  cut_power
  rm -r "$(folder_of_queue unelected)"
  # The next start is interrupted too, while RabbitMQ rewrites its small files.
  before_boot
  truncate -s 0 "$state"/rabbitmq/{.erlang.cookie,data/feature_flags} "$data"/{schema_version,*.config,nodes_running*,rabbit_serial,DECISION_TAB.LOG} \
    "$data"/{quorum,coordination}/*/{*.dets,*/config} "$data"/msg_stores/vhosts/*/{.config,recovery.dets} "$(folder_of_queue kept)"/00000001.segment
  # The stream was starting its next segment: the index has its header, but the segment does not exist yet.
  (cd "$data"/stream/*/ && head -c 8 00000000000000000000.index >00000000000000000001.index)
  starts rabbitmq
  holds_kanban kept
  holds_kanban fast
  for queue in kept unelected log; do publish "$queue"; done
  has "$(cat "$state/home/notices/repaired.rabbitmq")" names.dets

  cut_power
  truncate -s 0 "$(folder_of_queue unelected)/config"
  rm -r "$state/rabbitmq/spare" "$data/stream" "$(dirname "$(grep -l rabbit_stream_coordinator "$data"/coordination/*/*/config)")"
  starts rabbitmq
  holds_kanban kept
  has "$(cat "$state/home/notices/repaired.rabbitmq")" queues.damaged
  for queue in unelected:quorum log:stream; do declare_queue "${queue%:*}" "${queue#*:}" && publish "${queue%:*}"; done
  cut_power
  packages_down
}

test_repair_of_rabbitmq_replaces_a_corrupt_stream_coordinator() {
  repair_parts coordinator || return 0
  starts rabbitmq
  declare_queue log stream
  declare_queue kept quorum
  publish kept
  cut_power
  # This start copies the write-ahead log into a segment. On a full disk, that copy fails unnoticed.
  starts rabbitmq
  publish log
  cut_power
  rm "$state"/rabbitmq/data/*/coordination/*/*/*.segment
  starts rabbitmq
  has "$(cat "$state/home/notices/repaired.rabbitmq")" "The queue log "
  declare_queue log stream
  publish log
  holds_kanban kept
  cut_power
  packages_down
}

test_repair_of_rabbitmq_cuts_off_a_torn_write() {
  repair_parts torn || return 0
  starts rabbitmq
  declare_queue kept quorum
  # Mnesia may write a commit record after RabbitMQ's sync, so a kill can lose the last declaration. A second one syncs that record.
  declare_queue later classic
  publish kept
  cut_power
  before_boot
  same "$(cat "$state/rabbitmq/repairs")" ""
  rm "$state/rabbitmq/repairs"
  bash "$here/testing/support/damage-rabbitmq" torn-write "$state/rabbitmq/data"
  starts rabbitmq
  (holds_kanban kept) || bad "$(cat "$own/err")" "$(grep -ahE '\[(error|warning)\]' "$state"/log/aion-*.log | tail -n 60)"
  has "$(cat "$state/home/notices/repaired.rabbitmq")" "had a damaged end"
  if [ -n "$(find "$state/rabbitmq/data" -name 'rabbit_*.DCD')" ] && grep -q "ended with" "$own/err"; then
    bad "a start has failed, which can cost Mnesia a table: $(cat "$own/err")"
  fi
  cut_power
  packages_down
}

test_repair_of_rabbitmq_moves_data_aside_that_it_can_not_read() {
  repair_parts aside || return 0
  starts rabbitmq
  declare_queue kept quorum
  cut_power
  truncate -s 0 "$state"/rabbitmq/data/*/schema.DAT
  starts rabbitmq
  has "$(cat "$state/home/notices/repaired.rabbitmq")" "$state/rabbitmq/data.damaged-"
  grep -q default_kept "$state"/rabbitmq/data.damaged-*/*/quorum/*/*/config || bad "the queue's files are gone"
  cut_power
  packages_down
}

# Prepares a state folder. Fails if the image is missing.
container_parts() { # NAME
  docker image inspect rabbitmq:4.3-management >/dev/null 2>&1 || { left_out "no engine with rabbitmq:4.3-management"; return 1; }
  server_parts "$1"
  mkdir "$state/home"
  write_properties "$(amqp_url)" "$(management_url)" "$(redis_url)"
  engine_find
}
container_starts() { (engine_rabbitmq_up) 2>"$own/err" || bad "$(cat "$own/err")" "$(docker logs --tail 40 "$(name_of rabbitmq)" 2>&1)"; }
in_volume() { docker run --rm -i --user rabbitmq --volume "$(name_of rabbitmq)-data:/data" --workdir /data --entrypoint bash "$rabbitmq_image" "$@"; }
damage_container() { # KIND
  docker rm -f "$(name_of rabbitmq)" >/dev/null
  in_volume -s "$1" mnesia <"$here/testing/support/damage-rabbitmq"
}

test_repair_of_rabbitmq_in_a_container_keeps_confirmed_kanban() {
  container_parts container || return 0
  local damage
  container_starts
  declare_queue kept quorum
  publish kept
  same "$(in_volume -c 'find mnesia/*/quorum -name "*.wal" -size +17M')" ""
  damage_container none
  container_starts
  refused cat "$state/home/notices/repaired.rabbitmq"
  for damage in "empty-log:were empty" "blank-log:had no content" "torn-write:had a damaged end"; do
    declare_queue "${damage%:*}" quorum
    publish "${damage%:*}"
    damage_container "${damage%:*}"
    container_starts
    holds_kanban kept
    holds_kanban "${damage%:*}"
    has "$(cat "$state/home/notices/repaired.rabbitmq")" "${damage#*:}"
  done
  engine_forget
}

test_repair_of_rabbitmq_in_a_container_moves_only_damaged_data_aside() {
  container_parts container-aside || return 0
  container_starts
  declare_queue kept quorum
  damage_container unreadable
  in_volume -c 'mv version same && echo rabbit-3.13.7 >version'
  refused engine_rabbitmq_up
  lacks "$(in_volume -c ls)" mnesia.
  in_volume -c 'mv same version'
  # With a wrong setting, RabbitMQ also fails without its data, so the data must stay in place.
  echo 'no_such_setting = 3' >"$state/rabbitmq.more"
  refused engine_rabbitmq_up
  lacks "$(in_volume -c ls)" mnesia.
  rm "$state/rabbitmq.more"
  container_starts
  has "$(cat "$state/home/notices/repaired.rabbitmq")" mnesia.damaged-
  in_volume -c 'grep -q default_kept mnesia.damaged-*/*/quorum/*/*/config' || bad "the queue's files are gone"
  engine_forget
}

test_repair_of_redis_moves_only_data_that_are_at_fault() {
  repair_parts manifest || return 0
  starts redis
  redis "$state" "SET topic kept" >/dev/null
  packages_down
  truncate -s 0 "$state"/redis/appendonlydir/*.manifest
  # Without its configuration, Redis fails with any data, so the data must stay in place.
  project=$own refused packages_redis_up
  starts redis
  same "$(redis "$state" "STRLEN topic")" :4
  packages_down
  echo nonsense >"$state/redis/appendonlydir/appendonly.aof.manifest"
  starts redis
  grep -q kept "$state"/redis/appendonlydir.damaged-*/*.incr.aof || bad "the data are gone"
  has "$(cat "$state/home/notices/repaired.redis")" "has started empty"
  packages_down
}

# killed_twice PROGRAM: makes the program's next two starts end with SIGKILL, as when memory runs out.
killed_twice() {
  mkdir "$own/bin"
  printf '%s\n' '#!/bin/sh' "[ \"\$1\" = --version ] || ! { mkdir $own/first || mkdir $own/second; } 2>/dev/null || kill -KILL \$\$" \
    "exec $(program "$1") \"\$@\"" >"$own/bin/$1"
  chmod +x "$own/bin/$1"
  programs=$own/bin:$programs
}

test_repair_of_rabbitmq_takes_no_kill_for_damage() {
  repair_parts killed || return 0
  starts rabbitmq
  declare_queue kept quorum
  publish kept
  packages_down
  killed_twice rabbitmq-server
  refused packages_rabbitmq_up
  starts rabbitmq
  holds_kanban kept
  cut_power
  packages_down
}

test_repair_of_redis_takes_no_kill_for_damage() {
  repair_parts killed-redis || return 0
  starts redis
  redis "$state" "SET topic kept" >/dev/null
  packages_down
  # A log message from an earlier start must not count as evidence of damage.
  echo "Bad file format reading the append only file" >>"$state/log/redis.log"
  killed_twice redis-server
  refused packages_redis_up
  starts redis
  same "$(redis "$state" "STRLEN topic")" :4
  packages_down
}

test_repair_of_redis_lists_a_restored_file() {
  repair_parts restored || return 0
  mkdir "$state/redis"
  printf '%s\r\n' '*3' \$3 SET \$5 topic \$4 kept >"$state/redis/appendonly.aof"
  starts redis
  redis "$state" "APPEND topic !" >/dev/null
  packages_down
  truncate -s 0 "$state"/redis/appendonlydir/*.manifest
  starts redis
  same "$(redis "$state" "STRLEN topic")" :5
  packages_down
}

test_repair_of_redis_knows_each_kind_of_damage() {
  repair_parts kinds || return 0
  local damage
  starts redis
  # shellcheck disable=SC2016 # Redis's protocol
  for damage in 'rm *.base.*' 'truncate -s 20 *.base.*' 'printf "*1\r\n\$3\r\nSXT\r\n" | tee -a *.incr.aof'; do
    packages_down
    rm -rf "$state"/redis/*.damaged-*
    (cd "$state/redis/appendonlydir" && sh -c "$damage" >/dev/null)
    starts redis
    has "$(cat "$own/err")" "has started empty"
  done
  packages_down
}

test_repair_of_the_state_finds_name_and_password_again() {
  repair_parts secret || return 0
  local before
  before=$(cat "$state/id")$(cat "$state/secret")
  mkdir -p "$state/rabbitmq/data/aion-$(cat "$state/id")@localhost"
  truncate -s 0 "$state"/{id,secret}
  make_state "$state"
  same "$(cat "$state/id")$(cat "$state/secret")" "$before"
}

test_watch_ends_a_stopped_server_after_two_minutes() {
  repair_parts hung || return 0
  # shellcheck source=SCRIPTDIR/../lib/watch.sh
  . "$here/lib/watch.sh"
  local now
  starts redis
  # shellcheck disable=SC2317,SC2329 # the watch's clock
  read_uptime() { uptime=$now; }
  for now in 0 60 120 180; do ! kill_if_hung redis || bad "it answers"; done
  kill -STOP "$(pid_in "$state/run/redis.pid")"
  # The jump after 200 imitates a stall of the whole machine.
  for now in 200 1000 1060; do ! kill_if_hung redis || bad "too early at $now"; done
  now=1120
  kill_if_hung redis || bad "it stays"
  gone "$state/run/redis.pid" || bad "it still runs"
}

test_watch_goes_on_while_aion_waits_for_a_stopped_store() {
  repair_parts waiting || return 0
  # shellcheck source=/dev/null
  . "$here/lib/watch.sh" && . "$here/lib/store.sh"
  eval "$(sed -n '/^await_ready()/,/^}/p; /^kill_hung()/,/^}/p' "$project/package/service")"
  AION_READY_LIMIT=120 hang_timeout_seconds=1 watched_processes=(store)
  # shellcheck disable=SC2317,SC2329 # AION is ready only with its store
  up_within() { until_true "$1" is_responsive store; }
  embedded_store_up 2>"$own/err"
  [ -e "$state/run/store.pid" ] || { left_out "the store is not built"; return 0; }
  until_true 60 is_responsive store || bad "the store does not answer"
  await_ready || bad "it has ended a store that answers"
  kill -STOP "$(pid_in "$state/run/store.pid")"
  ! await_ready 2>"$own/err" || bad "it is taken for ready"
  gone "$state/run/store.pid" || bad "it still runs"
  has "$(cat "$state/home/notices/restarted.store")" "did not respond"
}
