# shellcheck shell=bash
# Maven with the right JDK, quiet, with progress. Sourced after common.sh.

# shellcheck source=../lib/install.sh
. "$project/scripts/lib/install.sh"
# shellcheck source=tools.sh
. "$project/scripts/building/tools.sh"

# maven TEXT LOG ARGUMENTS...
maven() {
  local text=$1 log=$2 mvn
  shift 2
  need_tools
  JAVA_HOME=$("$project/scripts/jdk") || exit 1
  export JAVA_HOME
  mvn=$(maven_program)
  mkdir -p "$(dirname "$log")"
  : >"$log"
  # AION_MAVEN_ARGS is for the person who builds: -T 1C, a settings file. (Not -o: generating the stubs asks for its compiler.)
  # shellcheck disable=SC2086
  failure_lines=maven_errors step "$text" "$log" "$mvn" -B -ntp -f "${maven_pom:-$project/pom.xml}" ${AION_MAVEN_ARGS:-} "$@"
}

# What went wrong, without Maven's advice at the end.
maven_errors() {
  # As text, since what tests print may not be.
  if grep -aqE '^\[(ERROR|FATAL)\].*Could not transfer (artifact|metadata)' "$1"; then
    echo "Maven can't reach its repository. It needs the network until it has fetched every library once;"
    echo "behind a proxy or mirror, name that in ~/.m2/settings.xml."
  fi
  # A JVM that ends for want of memory, or a signal, leaves no line that begins so.
  grep -aq '^\[ERROR\]' "$1" || { last_lines "$1"; return; }
  grep -a '^\[ERROR\]' "$1" | grep -avE 'Re-run Maven|re-run Maven|For more information|^\[ERROR\] \[Help [0-9]+\]|^\[ERROR\] *$|After correcting|mvn <args>' |
    awk '!seen[$0]++ && ++lines <= 40'
}
