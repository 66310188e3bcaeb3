# shellcheck shell=bash
# Tests the causes that keep a server from starting, and their fixes. Sourced by scripts/test.

test_redis_starts_after_a_power_cut_from_packages() {
  command -v redis-server redis-check-aof >/dev/null || { left_out "not installed: redis-server"; return 0; }
  server_parts packages
  a_redis_survives_zeros packages
  same "$(ls -d "$state"/redis/appendonlydir*)" "$state/redis/appendonlydir"$'\n'"$state/redis/appendonlydir.damaged"
}
append_zeros_packages() { head -c 4096 /dev/zero >>"$(echo "$state"/redis/appendonlydir/*.incr.aof)"; }

test_redis_starts_after_a_power_cut_from_an_engine() {
  redis_at_hand >/dev/null || { left_out "no engine with redis:8.2"; return 0; }
  server_parts engine
  redis_image=$(redis_at_hand)
  keep servers engine # so that the test's cleanup removes its volume
  engine_find
  a_redis_survives_zeros engine
}
append_zeros_engine() {
  docker run --rm --volume "$(name_of redis)-data:/data" --entrypoint sh "$redis_image" -c 'head -c 4096 /dev/zero >>"$(echo /data/appendonlydir/*.incr.aof)"'
}

a_redis_survives_zeros() { # PROVIDER
  write_properties "$(amqp_url)" "$(management_url)" "$(redis_url)"
  "$1_redis_up" 2>"$own/err"
  same "$(redis "$state" "SET topic kept")" +OK
  "$1_down"
  "append_zeros_$1"
  "$1_redis_up" 2>"$own/err" || bad "$(cat "$own/err")"
  same "$(redis "$state" "STRLEN topic")" :4
  has "$(cat "$own/err")" appendonlydir.damaged
  "$1_down"
}

test_servers_do_without_a_mongodb_elsewhere() {
  server_parts mongodb
  # shellcheck source=/dev/null
  . "$here/lib/environment.sh" && . "$here/lib/store.sh"
  AION_MONGODB_URL='mongodb://me:hid\den@127.0.0.1:'"$(free_ports 1 | tr -d " ")/aion"
  store_choose
  write_properties amqp://one http://two redis://three "$mongodb_url"
  has "$(cat "$state/aion.properties")" 'aion.mongodb.url=mongodb://me:hid\\den@'
  store_up 2>"$own/err" || bad "$(cat "$own/err")"
  has "$(cat "$own/err")" "Kanban flow without this MongoDB"
  # Imitates an AION that has started, but is not ready because the kanban log is unreachable.
  actuator=1
  # shellcheck disable=SC2329 # by up_within
  http_get() { [ "$2" = /actuator/health/startup ]; }
  up_within 1 || bad "AION is not taken for up"
}

test_aion_as_a_service_begins_without_its_servers_elsewhere() {
  local port
  port=$(free_ports 1 | tr -d ' ')
  export AION_RABBITMQ_URL=amqp://127.0.0.1:$port AION_RABBITMQ_MANAGEMENT_URL=http://127.0.0.1:$port AION_REDIS_URL=redis://127.0.0.1:$port AION_STORE_JAR=/none
  refused "$here/servers" up --state "$own/state" --provider environment
  has "$output" "No server accepts connections at 127.0.0.1:$port"
  "$here/servers" up --state "$own/state" --provider environment --patient >"$own/said" 2>&1 || bad "$(cat "$own/said")"
  has "$(cat "$own/said")" "AION starts without this RabbitMQ"
}

server_parts() { # NAME: sources the libraries of scripts/servers, and opens a state folder of that name
  local part ports
  for part in state engine packages; do
    # shellcheck source=/dev/null
    . "$here/lib/$part.sh"
  done
  make_state "$work/state-parts-$1"
  # Reserves the ports, because the test beside this one may have chosen the same and not listen yet.
  until ports=$(free_ports 8) && mkdir "$work/ports-${ports%% *}" 2>/dev/null; do :; done
  write_ports "${ports%% *}"
}

test_rabbitmq_that_refuses_the_data_of_an_older_one_says_what_helps() {
  server_parts older
  mkdir "$own/bin"
  printf '#!/bin/sh\necho 4.0.5\n' >"$own/bin/rabbitmqctl"
  printf '#!/bin/sh\necho required feature flag not enabled\nexit 1\n' | tee "$own/bin/rabbitmq-server" >"$own/bin/epmd"
  chmod +x "$own"/bin/*
  programs=$own/bin
  refused packages_rabbitmq_up
  lacks "$output" 4.0.5 # on the first start, there is no data from another version
  keep servers packages
  keep rabbitmq 3.10.8
  refused packages_rabbitmq_up
  has "$output" "RabbitMQ 4.0.5 is installed. The last one that ran here was 3.10.8"
  has "$output" "$state/rabbitmq/data"
  keep rabbitmq 4.0.5
  refused packages_rabbitmq_up
  lacks "$output" 4.0.5
}

test_rabbitmq_that_does_not_start_gives_its_cause_in_one_line() {
  server_parts cause
  [ -z "$(packages_missing)" ] || { left_out "not installed: $(packages_missing)"; return; }
  echo 'no_such_setting = 3' >"$state/rabbitmq.more"
  # shellcheck disable=SC2329 # one start is enough
  start_without() { false; }
  refused packages_rabbitmq_up
  rabbitmq_package_stop
  same "$(grep '^    ' <<<"$output")" "    You've tried to set no_such_setting, but there is no setting with that name."
  same "$(printf '%s\n' 'BOOT FAILED' === 'Error during startup: {error,' '     {listen_error,19555,eaddrinuse}}' '' 'Crash dump is being written' | rabbitmq_cause)" \
    "Another program uses one of its ports (eaddrinuse). Error during startup: {error, {listen_error,19555,eaddrinuse}}"
}

test_servers_say_which_packages_are_too_old() {
  server_parts old
  mkdir -p "$own/bin" "$own"/lib/rabbitmq_server-3.{8.9,9.27}
  printf '#!/bin/sh\necho Redis server v=6.0.16 sha=00000000:0\n' >"$own/bin/redis-server"
  printf '#!/bin/sh\n' | tee "$own/bin/rabbitmq-server" >"$own/bin/epmd"
  chmod +x "$own"/bin/*
  programs=$own/bin
  if packages_usable; then bad "takes them"; fi
  has "$why" "RabbitMQ 3.9.27 (3.10 or newer is needed) Redis 6.0.16 (6.2 or newer is needed)"
  mkdir "$own/lib/rabbitmq_server-3.10.8"
  sed -i s/6.0.16/6.2.1/ "$own/bin/redis-server"
  packages_usable || bad "$why"
}

test_servers_keep_to_the_engine_that_has_their_data() {
  server_parts engines
  mkdir "$own/bin"
  # Docker was installed later, and has none of AION's data.
  # shellcheck disable=SC2016 # for that program
  printf '#!/bin/sh\n[ "$1" = info ]\n' >"$own/bin/docker"
  printf '#!/bin/sh\n' >"$own/bin/podman"
  chmod +x "$own"/bin/*
  PATH=$own/bin:$PATH
  engine_keep_to
  engine_find
  same "$engine" docker
  # Imitates the state of an earlier AION, which did not record the engine's name.
  keep servers engine
  engine_keep_to
  engine_find
  same "$engine" podman
  engines='docker podman'
  keep engine podman
  printf '#!/bin/sh\nexit 1\n' >"$own/bin/podman"
  engine_keep_to
  if engine_find; then bad "took $engine"; fi
  same "$why" "no container engine answers (podman)"
  rm "$state/provider"
}

test_an_installation_that_is_ended_leaves_no_policy() {
  # shellcheck source=SCRIPTDIR/../lib/install.sh
  . "$here/lib/install.sh"
  mkdir "$own/bin"
  mkfifo "$own/end"
  # shellcheck disable=SC2016 # of that script
  printf '#!/bin/sh\n[ $1 = install ] || exit 0\ncp %s/policy-rc.d %s/seen\necho "$*" >%s/asked\nread -r line <%s/end\n' "$own" "$own" "$own" "$own" >"$own/bin/apt-get"
  chmod +x "$own/bin/apt-get"
  PATH=$own/bin:$PATH sh -c "${quiet_install//\/usr\/sbin/$own}" sh one two &
  local shell=$!
  until_true 60 test -s "$own/asked" || bad "apt-get was not called"
  kill -TERM "$shell"
  [ -e "$own/policy-rc.d" ] || bad "the policy is gone while apt-get still installs"
  echo >"$own/end"
  wait "$shell" && bad "says that it went well"
  same "$(cat "$own/asked")" "install -y --no-install-recommends one two"
  same "$(tail -n 1 "$own/seen")" "exit 101"
  [ ! -e "$own/policy-rc.d" ] || bad "the policy is still there"
}

test_an_installation_waits_for_another_apt_but_not_for_a_missing_package() {
  # shellcheck source=SCRIPTDIR/../lib/install.sh
  . "$here/lib/install.sh"
  mkdir "$own/bin"
  cat >"$own/bin/apt-get" <<T
#!/bin/sh
echo "\$1" >>$own/asked
if mkdir $own/\$1 2>/dev/null; then echo "E: Could not get lock /var/lib/apt/lists/lock. It is held by process 7 (apt-get)" >&2 && exit 100; fi
case "\$*" in *absent) echo "E: Unable to locate package absent" >&2 && exit 100 ;; esac
T
  chmod +x "$own/bin/apt-get"
  PATH=$own/bin:$PATH
  has "$(sh -c "${quiet_install//\/usr\/sbin/$own}" sh one)" "Waiting for another apt"
  same "$(xargs <"$own/asked")" "update update install install"
  refused sh -c "${quiet_install//\/usr\/sbin/$own}" sh absent
  same "$output" "E: Unable to locate package absent"
}

test_aion_is_up_although_it_is_not_ready_a_moment_later() {
  # shellcheck source=/dev/null
  . "$here/lib/programs.sh"
  # shellcheck disable=SC2034 # by up_within
  state=$own actuator=0
  # shellcheck disable=SC2317,SC2329 # by up_within. Only its first call succeeds
  http_get() { mkdir "$own/asked"; }
  up_within 1 || bad "AION is not taken for up"
  ! up_within 1 || bad "an AION that has ended is taken for up"
}
