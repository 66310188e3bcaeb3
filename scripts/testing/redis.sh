# shellcheck shell=bash
# Tests that AION's keys survive a Redis restart. Only some versions lose them, so the suite `redis` puts such a version on the PATH.
# Sourced by scripts/test.

redis_parts() { # NAME
  command -v redis-server >/dev/null || { left_out "not installed: redis-server"; return 1; }
  server_parts "$1"
}
as_aion() { redis-cli --no-auth-warning -u "$(redis_url)" "$@"; }
as_microservice() { redis-cli -p "$(port redis)" "$@"; }
# A script with two writes becomes a transaction in Redis's append-only file.
raise_alarm() { as_aion EVAL "redis.call('SET', KEYS[1], 'raised') redis.call('INCR', 'version')" 1 "$1" >/dev/null; }
is_rewritten() { [[ $(as_aion INFO persistence) == *aof_rewrite_in_progress:0*aof_rewrite_scheduled:0* ]]; }
rewrite_file() { as_aion BGREWRITEAOF >/dev/null && until_true 60 is_rewritten; }
restart_redis() { packages_down && starts redis; }

test_redis_restart_keeps_the_keys_of_aion_from_microservices() {
  redis_parts restart || return 0
  starts redis
  as_microservice SET cached 1 >/dev/null
  raise_alarm after-cache
  restart_redis
  rewrite_file
  raise_alarm after-rewrite
  as_microservice HSET 'aion:{rules:default}:forged.001' now 1 >/dev/null
  restart_redis
  same "$(as_aion KEYS '*' | sort | xargs)" "after-cache after-rewrite version"
  same "$(as_microservice DBSIZE)" 2
  has "$(as_microservice SELECT 1)" NOPERM
  packages_down
}

test_redis_restart_returns_strayed_keys_but_not_over_newer_ones() {
  local rule='aion:{rules:default}' static='aion:{static:default}'
  redis_parts strays || return 0
  starts redis
  as_microservice >/dev/null <<T
HSET $rule:lost now 5 entry:a raised
HSET $rule:started now 5 entry:a raised
HSET $rule:behind now 5 entry:a seen
HSET $rule:cleared now 5 entry:a raised
HSET aion:history:default 1 old 2 old
XADD $static:topic:orders 10-0 k second
XADD $static:topic:limits 10-0 k 4
SET $static:bytes 7
SET aion:payload:a_1:b picture
T
  as_aion >/dev/null <<T
HSET $rule:started kind alarm seed s version 1 now 9
HSET $rule:behind kind alarm seed s version 1 now 3 entry:a raised entry:b raised
HSET $rule:cleared kind alarm seed s version 1 now 9 handled 1
HSET aion:history:default 1 new
XADD $static:topic:orders 9-0 k first
XADD $static:topic:orders 11-0 k third
SET $static:bytes 10
T
  rewrite_file
  rm "$state/redis/strays-returned" # as in the folder of an earlier AION
  restart_redis
  restart_redis
  same "$(as_aion HGET "$rule:lost" entry:a) $(as_aion HGET "$rule:started" entry:a)" "raised raised"
  same "$(as_aion HMGET "$rule:behind" entry:a entry:b | xargs)" "seen raised"
  same "$(as_aion HEXISTS "$rule:cleared" entry:a)" 0
  same "$(as_aion HMGET aion:history:default 1 2 | xargs)" "new old"
  same "$(as_aion XRANGE "$static:topic:orders" - + | xargs)" "9-0 k first 10-0 k second 11-0 k third"
  same "$(as_aion SMEMBERS "$static:topics" | sort | xargs) $(as_aion GET "$static:bytes")" "limits orders 17"
  same "$(as_microservice KEYS '*')" aion:payload:a_1:b
  packages_down
}
