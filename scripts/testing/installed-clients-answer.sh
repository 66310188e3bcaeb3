#!/usr/bin/env bash
# installed-clients-answer.sh SEND GET SERVICE...: runs the two commands of docs/clients/install.md for each service, inside scripts/run.
# shellcheck source-path=SCRIPTDIR
set -euo pipefail
# shellcheck source=../lib/common.sh
. "$(dirname "${BASH_SOURCE[0]}")/../lib/common.sh"
send=$1 get=$2
shift 2

has_answered() {
  sleep 1 # each query starts a JVM, which takes CPU time from the microservice
  [[ $(bash -c "${get//watch-python/$1}") == *alert* ]]
}

for service; do until_true 120 bash -c "${send//watch-python/$service}"; done
for service; do until_true 180 has_answered "$service" || fail "No kanban of $service is in the log."; done
