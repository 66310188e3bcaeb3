# shellcheck shell=bash
# Tests the state folder that STATE= names. Sourced by scripts/test, whose small project it uses.

test_aionctl_finds_the_aion_of_another_folder() {
  a_small_project
  mkdir -p "$own/second/home" "$own/third/home"
  # scripts/run records the state folder in this file.
  echo "$own/second" >"$own/project/.run/at"
  env -u AION_HOME -u STATE "$own/project/scripts/aionctl" apply -f "$own/elsewhere/my.yml"
  same "$(cat "$own/second/home/applied")" "microservices: {}"
  env -u AION_HOME STATE="$own/third" "$own/project/scripts/aionctl" apply -f "$own/elsewhere/my.yml"
  same "$(cat "$own/third/home/applied")" "microservices: {}"
}

test_rabbitmq_knows_the_free_space_of_a_folder_with_an_umlaut() {
  if [ ! -x /usr/lib/rabbitmq/bin/rabbitmq-server ] || ! command -v redis-server >/dev/null; then
    left_out "not installed: rabbitmq-server, redis-server"
    return
  fi
  local state=$work/state-süd
  "$here/servers" up --state "$state" --provider packages >/dev/null 2>"$own/err" || bad "$(cat "$own/err")"
  until_true 120 knows_its_disk "$state" || bad "$(management "$state" GET "/nodes?columns=disk_free,disk_free_limit")"
}
knows_its_disk() { [[ $(management "$1" GET "/nodes?columns=disk_free") == *'"disk_free":'[1-9]* ]]; }

test_servers_keep_the_ports_of_an_earlier_version_until_a_range_is_named() {
  local state=$own/state
  export AION_RABBITMQ_URL=amqp://unused AION_RABBITMQ_MANAGEMENT_URL=http://unused AION_REDIS_URL=redis://unused
  store_port_with() { "$here/servers" prepare --state "$state" --ports "$1" >/dev/null && sed -n s/^store=//p "$state/ports"; }
  mkdir "$state"
  printf '%s\n' amqp=21001 management=25002 stream=23003 distribution=29004 epmd=22005 redis=26006 store=28007 >"$state/ports"
  same "$(store_port_with 11000)" 28007
  same "$(store_port_with 12000)" 12076
  same "$(store_port_with 11000)" 11076
  rm -r "$state"
  same "$(store_port_with 11000)" 11076
}
