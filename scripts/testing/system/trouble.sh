# shellcheck shell=bash
# Tests that each health alert on a cluster creates an Event, fails `make status`, and sends one mail. Sourced by
# scripts/system-test after folder.sh.

# with_on_call MICROSERVICES: applies these microservices together with the fridges' simulator, which prints each mail.
with_on_call() {
  mkdir -p "$work/calls"
  cp -RL "$project"/examples/fridges/{simulator,limits.csv} "$work/calls/"
  cat >"$work/calls/services.yml" <<Y
deviceName: master
trouble: {to: on-call}
microservices:
  simulator:
    {command: [python3, -uB, \$(AION_SERVICES_DIR)/simulator/main.py], env: {LIMITS: \$(AION_SERVICES_DIR)/limits.csv},
     startup: yes, always: yes, withoutKanban: yes, fromFolder: yes, ports: [{port: 2525}]}
  on-call:
    readyMade:
      mail: {host: \$(AION_HOST_SIMULATOR), port: 2525, security: none, from: aion@example.com, to: [on-call@example.com],
             subject: "{alarm.state}: {alarm.text}", text: "{trouble.code}"}
$1
Y
  quietly ctl apply -f "$work/calls/services.yml"
}

# is_reported TEXT: waits for the mail, the Event and the failed status. A part of AION must be down for 150 s before its mail is
# sent.
is_reported() {
  folder_limit=$((folder_limit + 150)) soon printed prj simulator "raised: master: $1"
  soon event_says "$1"
  soon status_fails_with "$1"
  echo "$1" >>"$work/reported"
}

# Tolerates the disk alert, because other programs may be filling the test machine's disk.
status_is_well() {
  aion status >"$work/said" 2>&1 ||
    [ "$(grep '^  ! ' "$work/said" | grep -v "was restarted")" = "  ! its disk will be full within a day" ]
}

pods_that_fail_or_hang_are_reported() {
  with_on_call '  no-image: {startup: yes, always: yes}
  no-room: {startup: yes, always: yes, resources: {requests: {cpu: "500"}}}
  crashes: {startup: yes, always: yes, fromFolder: yes, command: [sh, -c, exit 1]}
  source: {readyMade: {webhook: {listen: 8101}}, nextService: {default: []}}'
  soon printed prj source "listening on"
  freeze source
  is_reported "no-image is down"
  is_reported "no-room is down"
  is_reported crashes
  is_reported "source-001 was restarted"
  soon restarted source
}
restarted() { [ "$(k get pods -l "aion.io/service=$1" -o 'jsonpath={..restartCount}')" = 1 ]; }

a_refused_file_is_reported() {
  with_on_call ""
  refused ctl apply -f - <<<'microservices: {press: {scale: many}}'
  soon event_says "A new services.yml was refused"
  services_are 'microservices: {press: {always: perhaps}}'
  is_reported "services.yml was refused"
  soon event_says perhaps
  with_on_call ""
  soon status_is_well
}

# send-anything and the service broker each report the absence of the other.
pods_of_aion_that_are_gone_are_reported() {
  # Deletes the Events from the start, which could be mistaken for new ones.
  quietly k delete events --field-selector source=aion
  quietly k scale deployment aion-statuskanban --replicas=0
  soon event_says "status-kanban does not answer"
  quietly k scale deployment aion-servicebroker --replicas=0
  is_reported "status-kanban does not answer"
  is_reported "service-broker does not answer"
  quietly k scale deployment aion-sendanything --replicas=0
  quietly k scale deployment aion-statuskanban aion-servicebroker --replicas=1
  is_reported "send-anything does not answer"
  quietly k scale deployment aion-sendanything --replicas=1
  soon status_is_well
}

each_trouble_was_one_mail() {
  same "$(k logs deployment/simulator-001 | grep "raised: " | grep -oFf "$work/reported" | sort)" "$(sort "$work/reported")"
}
