# shellcheck shell=bash
# Locates AION's programs: next to the scripts in a package, or in Maven's output folders in a clone. Source it after common.sh.

# These variables hold commands for use in messages: `control` runs aionctl, and `other_ports` and `other_folder` start a second AION.
# shellcheck disable=SC2034 # for the caller
if [ -f "$project/pom.xml" ]; then
  packaged=no control=scripts/aionctl other_ports='make run PORTS=12000' other_folder='make run PORTS=12000 STATE=.run/second' state_folder=$project/.run
  all_in_one=$project/.run/programs/all-in-one/all-in-one.jar
  store_program=$project/embedded-store/target/embedded-store.jar
  aionctl_program=$project/aionctl/target/aionctl.jar
else
  packaged=yes control=aionctl other_ports='aion run --ports 12000' other_folder='aion run --ports 12000 --state FOLDER' state_folder=${XDG_STATE_HOME:-~/.local/state}/aion
  all_in_one=$project/lib/all-in-one/all-in-one.jar
  store_program=$project/lib/embedded-store.jar
  aionctl_program=$project/lib/aionctl.jar
fi

# A command prefix for all-in-one. It unsets these variables, so that all-in-one reads the server addresses from the file that
# scripts/servers writes.
# shellcheck disable=SC2034
servers_by_file=(env -u AION_RABBITMQ_URL -u AION_RABBITMQ_MANAGEMENT_URL -u AION_REDIS_URL -u AION_MONGODB_URL)

# up_within SECONDS: succeeds if all of AION's services are ready within that time. Needs the Actuator port in `actuator`.
#
# If external servers are unreachable, AION only needs to have started, because it keeps retrying and works as far as it can without them.
# In an unattended start (`patient=yes`), having started is also enough if the external servers reject AION.
up_within() {
  local health_group=readiness
  if [ -e "$state/run/unreachable" ]; then
    health_group=startup
  elif [ "${patient:-no}" = yes ] && grep -qs '=environment$' "$state/provider"; then
    ready_within 60 && return 0
    health_group=startup
  fi
  ready_within "$1"
}
# ready_within SECONDS: waits until the Actuator's health group is up, and fails early if all-in-one exits. It remembers the first success
# instead of asking again, because a service is briefly not ready whenever it reconnects.
ready_within() {
  local was_ready=no
  until_true "$1" is_ready_or_exited && [ "$was_ready" = yes ]
}
is_ready_or_exited() { { ready && was_ready=yes; } || ! running "$state/run/all-in-one.pid"; }
# shellcheck disable=SC2154 # of the caller
ready() {
  local group=$health_group
  # AION must run while the disk guard holds RabbitMQ back, so that it can show the cause and delete files.
  [ ! -e "$state/run/no-space" ] || group=startup
  http_get "$actuator" "/actuator/health/$group" >/dev/null 2>&1
}

# ran_out_of_memory: succeeds if all-in-one has exited, or is exiting, for lack of memory. It then leaves a notice that says what to change.
# It renames its hidden notice for that. The time alone proves nothing, because the clock may have been set back.
# shellcheck disable=SC2154 # of the caller
ran_out_of_memory() { [ ! -e "$home/notices/.restarted.all-in-one" ] && [ "$home/notices/restarted.all-in-one" -nt "$state/run/all-in-one.pid" ]; }

# unpack_all_in_one JAVA: extracts the nested jar that Maven builds, because that jar takes a quarter longer to start than extracted jars.
unpack_all_in_one() {
  local jar=$project/all-in-one/target/all-in-one.jar folder
  folder=$(dirname "$all_in_one")
  [ "$packaged" = no ] && [ "$jar" -nt "$all_in_one" ] || return 0
  rm -rf "$folder" "$folder.new"
  mkdir -p "$folder.new"
  "$1" -XX:TieredStopAtLevel=1 -XX:+UseSerialGC -Djarmode=tools -jar "$jar" extract --force --destination "$folder.new"
  touch "$folder.new/all-in-one.jar"
  mv "$folder.new" "$folder"
}
