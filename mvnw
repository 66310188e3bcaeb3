#!/usr/bin/env bash
# ./mvnw ARGUMENT...: runs Maven on a JDK 25, with two modules at a time. Like `make`, it offers to download a missing JDK or Maven, and
# verifies the download by its hash.
# shellcheck source-path=SCRIPTDIR
set -euo pipefail
here=$(dirname "${BASH_SOURCE[0]}")
# shellcheck source=scripts/lib/common.sh
. "$here/scripts/lib/common.sh"
# shellcheck source=scripts/building/maven.sh
. "$here/scripts/building/maven.sh"
need_tools
JAVA_HOME=$("$project/scripts/jdk")
export JAVA_HOME TESTCONTAINERS_RYUK_DISABLED=${TESTCONTAINERS_RYUK_DISABLED:-true}
exec "$(maven_program)" "$@" -T 2 # last, because Maven takes the first -T
