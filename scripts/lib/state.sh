# shellcheck shell=bash
# The folder of one set of servers: what was chosen, ports, the password, process ids. Sourced after common.sh.

# In the order of their ports, from N+70 of --ports N.
port_names=(amqp management stream distribution epmd redis store)

# state_open DIR: a state with ports.
state_open() {
  make_state "$1"
  take_free_ports
}

# make_state DIR: sets `state`; makes the folder, readable by its owner only, and what must be the same at every start.
make_state() {
  umask 077
  mkdir -p "$1/run" "$1/log"
  state=$(cd "$1" && pwd)
  refuse_space "$state"
  # RabbitMQ's data fit only the name and the password of their first start.
  [ -s "$state/id" ] || write_first id 4 "$(compgen -G "$state/rabbitmq/data/aion-*@localhost" | sed -n '1s/.*aion-\(.*\)@localhost/\1/p')"
  [ -s "$state/secret" ] || write_first secret 16 "$(sed -n 's|^aion.redis.url=redis://aion:\(.*\)@127.*|\1|p' "$state/aion.properties" 2>/dev/null)"
}
write_first() { printf %s "${3:-$(random "$2")}" >"$state/$1" && sync "$state/$1"; } # FILE BYTES EARLIER

# notice NAME TEXT: says it, and leaves it in AION's home, from where AION tells a person. `aion run` has its home in the state, and
# the service its state in the home.
notice() {
  local folder
  say "  $2"
  folder=$(notices_folder) || return 0
  { mkdir -p "$folder" && echo "$2" >"$folder/.$1" && mv "$folder/.$1" "$folder/$1"; } || true
}
# notices_folder: prints it, and fails if these servers belong to no AION home.
notices_folder() {
  local home=$state/home
  [ ! -e "$state/../token" ] || home=$state/..
  echo "$home/notices"
  [ -d "$home" ]
}

# take_free_ports: for a state that has none yet.
take_free_ports() { [ -s "$state/ports" ] || write_ports "$(free_ports ${#port_names[@]} | cut -d' ' -f1)"; }

# write_ports FIRST [BASE]: gives the servers consecutive ports.
write_ports() {
  local i
  {
    for i in "${!port_names[@]}"; do echo "${port_names[i]}=$(($1 + i))"; done
    [ -z "${2:-}" ] || echo "base=$2"
  } >"$state/ports.new"
  mv "$state/ports.new" "$state/ports"
}

# ports_must_move BASE: whether the servers have to move into that range. Ports that were chosen at random stay under the default
# range, because users' programs may name them.
ports_must_move() {
  [ -s "$state/ports" ] || return 0
  local old
  old=$(port base)
  [ "${old:-11000}" != "$1" ]
}

# port NAME: the same at every start, so that others (a terminal, a service) find it where it was.
port() {
  local name value
  while IFS='=' read -r name value; do [ "$name" != "$1" ] || echo "$value"; done <"$state/ports"
}

# kept KEY / keep KEY VALUE: which provider was chosen.
kept() { sed -n "s/^$1=//p" "$state/provider" 2>/dev/null || true; }
keep() {
  [ "$(kept "$1")" != "$2" ] || return 0
  { grep -v "^$1=" "$state/provider" 2>/dev/null || true; echo "$1=$2"; } >"$state/provider.new"
  sync "$state/provider.new"
  mv "$state/provider.new" "$state/provider"
}

# rabbitmq_instance LISTEN: settings of this one instance, with those that the folder holds in `rabbitmq.more`; what all share
# is in config/rabbitmq.
rabbitmq_instance() {
  printf '%s\n' "$@" "default_user = aion" "default_pass = $(cat "$state/secret")" "default_vhost = default"
  [ ! -f "$state/rabbitmq.more" ] || cat "$state/rabbitmq.more"
}

amqp_url() { echo "amqp://aion:$(cat "$state/secret")@127.0.0.1:$(port amqp)/default"; }
management_url() { echo "http://aion:$(cat "$state/secret")@127.0.0.1:$(port management)"; }
# As AION's own user, in its own database; microservices need neither user nor password (config/redis/redis.conf).
redis_url() { echo "redis://aion:$(cat "$state/secret")@127.0.0.1:$(port redis)/1"; }
redis_user() { echo "user aion on #$(printf %s "$(cat "$state/secret")" | sha256sum | cut -d' ' -f1) ~* &* +@all"; }

# redis_repair: for sh in the folder of Redis's data, after a start that failed; fails where there was nothing to repair. After a power
# cut some file systems leave zeros at the end of its last file, and Redis refuses it.
# shellcheck disable=SC2016 # of that sh
redis_repair='files=appendonlydir manifest=appendonlydir/appendonly.aof.manifest
[ -f $manifest ] && command -v redis-check-aof && ! redis-check-aof $manifest &&
  rm -rf $files.damaged && cp -R $files $files.damaged && echo y | redis-check-aof --fix $manifest'
say_repaired() { notice repaired.redis "Redis's last file was damaged, as after a power cut. AION truncated it before the damage. The original files: $1"; }

store_url() { echo "mongodb://127.0.0.1:$(port store)/aion"; }

# write_properties AMQP MANAGEMENT REDIS [MONGODB]: what services need to connect, for spring.config.additional-location, where a
# backslash has a meaning and letters are those of Latin-1.
write_properties() {
  local text
  text=$({
    echo "# Written by scripts/servers; holds a password."
    echo "aion.rabbitmq.url=$1"
    echo "aion.rabbitmq.management-url=$2"
    echo "aion.redis.url=$3"
    [ -z "${4:-}" ] || echo "aion.mongodb.url=$4"
  } | sed 's/\\/&&/g' | iconv -f UTF-8 -t ISO-8859-1) ||
    fail "The address of a server has a character that AION can't pass on. Write that character in its percent-encoded form, as %E2%82%AC for €."
  # The same one stays: a full disk may have no room for another.
  [ ! -f "$state/aion.properties" ] || [ "$(cat "$state/aion.properties")" != "$text" ] || return 0
  printf '%s\n' "$text" >"$state/aion.properties.new" || fail "$state/aion.properties can't be written."
  mv "$state/aion.properties.new" "$state/aion.properties"
}

# rabbitmq_answers / redis_answers: over the network, as clients see them. The AMQP greeting comes last in RabbitMQ's start. It is
# asked for first: while there is none, that takes the starting servers the least time.
rabbitmq_answers() {
  amqp_greets "$(port amqp)" &&
    http_get "$(port management)" /api/overview "aion:$(cat "$state/secret")" >"$state/run/overview" 2>/dev/null
}
amqp_greets() (
  trap '' PIPE
  exec 3<>"/dev/tcp/127.0.0.1/$1" && printf 'AMQP\x00\x00\x09\x01' >&3 &&
    [ "$(within 5 head -c 1 <&3 | od -An -tx1 | tr -d ' ')" = 01 ]
) 2>/dev/null
rabbitmq_version() { grep -o '"rabbitmq_version":"[^"]*"' "$state/run/overview" | cut -d'"' -f4; }
redis_answers() (
  trap '' PIPE
  exec 3<>"/dev/tcp/127.0.0.1/$(port redis)" && printf 'PING\r\n' >&3 && read -r -t 5 line <&3 && [[ $line == +PONG* ]]
) 2>/dev/null
