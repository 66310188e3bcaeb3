#!/usr/bin/env bash
# k8s/aion-start.sh [--namespace prj]: starts everything that k8s/aion-stop.sh has stopped: servers, then AION's services.
# On a cluster without AION it builds and applies one; --load COMMAND imports an image tar into a node that is not this machine.
exec "$(dirname "$(readlink -f "$0")")/../scripts/k8s" start all "$@"
