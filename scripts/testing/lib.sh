# shellcheck shell=bash
# What tests of the scripts are written with. Sourced after common.sh.

bad() { say "    $*"; exit 1; }
has() { [[ $1 == *"$2"* ]] || bad "expected '$2' in:" "$1"; }
lacks() { [[ $1 != *"$2"* ]] || bad "did not expect '$2' in:" "$1"; }
same() { [ "$1" = "$2" ] || bad "expected '$2', got '$1'"; }
# refused COMMAND...: fails, and `output` holds all it said.
# shellcheck disable=SC2034 # for the caller
refused() { if output=$("$@" 2>&1); then bad "expected a failure of: $*"; fi; }

# free_base: a number for --ports whose ports nobody listens on. It is reserved in `work`, because the test beside this one may have
# chosen a number and not listen yet. Suites with fixed ports use lower numbers.
free_base() {
  local base
  while :; do
    base=$((16200 + RANDOM % 38 * 100))
    ! { none_open $((base + 10)) $((base + 24)) $((base + 70)) $((base + 80)) $((base + 90)) && mkdir "$work/ports-$base" 2>/dev/null; } || break
  done
  echo "$base"
}

# redis_at_hand: prints the image of Redis that scripts/lib/engine.sh takes without a registry; false if Docker has none.
redis_at_hand() {
  local image
  for image in redis:8.2 redis:8.0; do
    docker image inspect "$image" >/dev/null 2>&1 && echo "$image" && return
  done
}
