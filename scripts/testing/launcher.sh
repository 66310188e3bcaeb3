# shellcheck shell=bash
# Tests which AION version a worker's launcher runs. Each version is a fake script: the file ID.fails makes it exit, and ID.away
# keeps it from reaching the master. system/installed.sh tests real versions under systemd. Sourced by scripts/test.

a_worker() {
  home=$own/home
  mkdir -p "$home/config" "$own/bin"
  # The launcher measures time by counting its sleeps, so a shorter sleep speeds up its clock.
  printf '#!/bin/sh\nexec %s 0.02\n' "$(command -v sleep)" >"$own/bin/sleep" && chmod +x "$own/bin/sleep"
  a_version installed 1.9.0
  trap 'end_job "$launcher"' EXIT
  launch
  becomes running installed
}

a_version() { # ID VERSION
  local root=$own/$1
  mkdir -p "$root"/{scripts/lib,java/bin} "$home/programs/versions/$1"
  echo "AION $2 linux/amd64" >"$root/VERSION"
  cp "$project/package"/{launcher,share-classes} "$root/scripts/"
  cp "$here/lib/next-version.sh" "$root/scripts/lib/"
  ln -sf /bin/true "$root/java/bin/java"
  printf '%s\n' '#!/bin/sh' "[ ! -e $own/$1.fails ] || exit 1" "[ -e $own/$1.away ] || touch $home/upgrades/connected" \
    "exec $(command -v sleep) 1000" >"$root/scripts/service"
  chmod +x "$root/scripts/service"
  tar -czf "$home/programs/versions/$1/aion.tar.gz" -C "$own" "$1"
}

master_sends() { # ID VERSION
  a_version "$@"
  printf '%s\n' "# This file comes from the master: office" "aionArchives: new" "# program $1 ./new" >"$own/part"
  mv "$own/part" "$home/config/services.yml"
}
upgraded_to() { master_sends "$@" && becomes proven "$1"; }

launch() {
  [ -z "${launcher:-}" ] || end_job "$launcher"
  PATH=$own/bin:$PATH "$own/installed/scripts/launcher" "$home" &
  launcher=$!
}
starts_fail() { for _ in $(seq "$1"); do launch && { until_true 60 has_ended "$launcher" || bad "the launcher goes on"; }; done; }
becomes() { until_true 300 grep -qs "^$2" "$home/upgrades/$1" || bad "$1 is not '$2':" "$(grep -s '' "$home"/upgrades/*)"; }

test_launcher_tries_a_version_again_after_a_stop_in_its_probation() {
  a_worker
  touch "$own/two.away"
  master_sends two 2.0.0
  becomes running two
  rm "$own/two.away"
  launch
  becomes proven two
  [ ! -e "$home/upgrades/failed" ] || bad "the stop has judged it"
}

test_launcher_leaves_a_version_that_never_reaches_the_master() {
  a_worker
  touch "$own/two.away"
  master_sends two 2.0.0
  becomes failed "it did not reach the master within $(sed -n 's/^TimeoutStartSec=//p' "$project/package/aion.service") s"
  becomes running installed
}

test_launcher_leaves_a_proven_version_that_keeps_failing() {
  a_worker
  upgraded_to two 2.0.0
  upgraded_to three 3.0.0
  touch "$own"/{three.fails,two.away}
  starts_fail 3
  launch
  becomes running two
  becomes failed three
  touch "$home/upgrades/connected"
  becomes failed "it exited after starting"
  becomes running two
  upgraded_to four 4.0.0
}

test_launcher_keeps_a_version_when_the_machine_was_at_fault() {
  local starts
  a_worker
  upgraded_to two 2.0.0
  for starts in 3 5; do
    touch "$own"/{installed,two}.fails
    starts_fail "$starts"
    rm "$own"/*.fails
    launch
    becomes running two
    becomes proven two
    until_true 60 test ! -e "$home/upgrades/failed" -a ! -e "$home/upgrades/failures" || bad "it still counts as failed"
  done
}

test_launcher_prefers_a_package_only_if_it_is_newer() {
  a_worker
  upgraded_to two 1.10.0
  a_version installed 1.10.0-SNAPSHOT
  launch
  becomes running two
  a_version installed 1.10.1
  launch
  becomes running installed
  becomes failed "a newer package"
  upgraded_to older 1.9.5
  launch
  becomes running older
}

test_launcher_can_leave_a_version_whose_own_upgrade_is_broken() {
  a_worker
  upgraded_to two 2.0.0
  echo 'exit 1' >"$home/upgrades/two/scripts/lib/next-version.sh"
  upgraded_to three 3.0.0
}

test_launcher_does_not_return_to_a_package_that_fails() {
  a_worker
  upgraded_to two 2.0.0
  touch "$own/installed.fails"
  sed -i /aionArchives/d "$home/config/services.yml"
  becomes failed installed
  becomes running two
}
