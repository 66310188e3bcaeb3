#!/bin/sh
# start.sh FOLDER PORT [OPTION...]: runs AION's Redis with its data in FOLDER, and admits microservices once the data is loaded.
# Redis 7.4 and 8.0, among others, replay the transactions in the append-only file with the permissions of the user `default`
# (https://github.com/redis/redis/issues/14541). That user therefore starts with all permissions, but disabled.
set -eu
here=$(dirname "$0") folder=$1 port=$2
shift 2
password=$(od -An -N16 -tx1 /dev/urandom | tr -d ' \n')
redis_admin() { REDISCLI_AUTH=$password redis-cli -e -p "$port" --user start "$@"; }

admit_clients_when_loaded() {
  until redis_admin PING >/dev/null 2>&1; do
    kill -0 $$ 2>/dev/null || return 0
    sleep 0.1
  done
  # strays.lua moves AION's keys back from database 0, where a Redis that was started without this script may have put them. Run it only
  # once, because a microservice could otherwise use it to inject keys into AION's database.
  if [ ! -e "$folder/strays-returned" ] && redis_admin --eval "$here/strays.lua"; then
    sync "$folder"/appendonlydir/* && touch "$folder/strays-returned" || true
  fi
  redis_admin ACL SETUSER default on -@admin -select '+select|0' -move -copy -swapdb -flushall >/dev/null
  redis_admin ACL DELUSER start >/dev/null
}

(admit_clients_when_loaded &)
exec redis-server "$here/redis.conf" --dir "$folder" --port "$port" "$@" \
  --user start on "#$(printf %s "$password" | sha256sum | cut -d' ' -f1)" '~*' +@all
