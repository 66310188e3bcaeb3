#!/usr/bin/env bash
# new-service-shipped.sh FOLDER MASTER_STATE DEVICE_PORT: runs inside the scripts/run of a worker named gate. Ships the pipeline of
# FOLDER/shipped.yml there, and sends a kanban through it. MASTER_PATH and MASTER_HOME are for the commands on the master.
# shellcheck source-path=SCRIPTDIR
set -euo pipefail
# shellcheck source=../lib/common.sh
. "$(dirname "${BASH_SOURCE[0]}")/../lib/common.sh"
folder=$1 master_state=$2 port=$3
file=$folder/shipped.yml
mapfile -t services < <(sed -n 's/^  \(hop-.*\):$/\1/p' "$file")

office() { env -u AION_URL PATH="${tools:-$MASTER_PATH}" HOME="$MASTER_HOME" AION_HOME="$master_state/home" "$project/scripts/aionctl" "$@" --timeout 60s; }
connected() { office get devices | grep -q 'gate .*unused'; }
# expect CODE TEXT ARGUMENT...: runs aionctl on the master.
expect() {
  local said code=0
  said=$(office "${@:3}" 2>&1) || code=$?
  say "$said"
  [[ $code == "$1" && $said == *"$2"* ]] || fail "Expected exit code $1 and '$2', but got exit code $code."
}

"$project/scripts/aionctl" device join "$(office device invite --address "127.0.0.1:$port" 2>/dev/null)" --manage --timeout 60s
until_true 60 connected
expect 0 "gate: ${services[0]}: running" apply -f "$file"
bash "$project/scripts/testing/new-service-sent.sh" "${services[0]}" "${services[-1]}"
[ -d "$folder/hop-java" ] || exit 0

# A new timestamp needs no build. New content does, and the worker's PATH has no usable Maven.
settings=$folder/hop-java/src/main/resources/application.properties
touch "$settings"
tools=$PATH expect 0 "no microservice changes" apply -f "$file"
echo "spring.main.web-application-type=wrong" >>"$settings"
tools=$PATH expect 5 "hop-java/run --prepare" apply -f "$file"
expect 5 "gate: hop-java: can't start" apply -f "$file"
expect 0 "applied revision" rollback
