# shellcheck shell=bash
# Tests how `aionctl backup` handles users and disks, which needs root. BackupTest covers the rest. Sourced by scripts/test.

# a_home_of_nobody: creates the folder `device` with an installed aionctl and an AION home that the user nobody owns.
a_home_of_nobody() {
  local jdk
  jdk=$("$here/jdk")
  { unshare -m true && as_owner "$jdk/bin/java" -version; } 2>/dev/null || { left_out "needs root, and a JDK that all users may run"; return 1; }
  umask 022
  device=$(mktemp -d /var/tmp/aion-test.XXXXXX)
  trap 'rm -rf "$device"' EXIT
  chmod 755 "$device"
  install -D -m 644 "$project/aionctl/target/aionctl.jar" -t "$device/lib"
  install -D "$here/aionctl" -t "$device/scripts"
  printf '#!/bin/sh\necho %s\n' "$jdk" | install /dev/stdin "$device/scripts/jdk"
  export AION_HOME=$device/home AION_SETTINGS=$device/none
  mkdir -p "$AION_HOME"/{servers,config} "$device/stick"
  touch "$AION_HOME/servers/aion.properties"
  echo 0a1b2c3d >"$AION_HOME/servers/id"
  echo 'microservices: {}' >"$AION_HOME/config/services.yml"
  chown -R nobody: "$AION_HOME"
}
as_owner() { setpriv --reuid nobody --regid "$(id -g nobody)" --clear-groups "$@"; }
device_ctl() { "$device/scripts/aionctl" "$@" <<<passphrase; }

test_aionctl_backup_by_root_holds_only_what_the_user_of_aion_may_read() {
  a_home_of_nobody || return 0
  (umask 077 && echo only-for-root | tee "$device/private" >"$AION_HOME/config/services.yml.bak")
  as_owner ln -s "$device/private" "$AION_HOME/linked"
  device_ctl backup "$device/stick" >/dev/null 2>"$own/err" || bad "$(cat "$own/err")"
  has "$(cat "$own/err")" "services.yml.bak, which AION's user may not read"
  device_ctl restore "$device"/stick/* --state "$own/restored" >/dev/null
  same "$(cat "$own/restored/home/config/services.yml")" 'microservices: {}'
  same "$(grep -rl only-for-root "$own/restored")" ""
}

test_aionctl_backup_is_made_by_the_aion_from_the_master_but_never_as_root() {
  a_home_of_nobody || return 0
  printf '#!/bin/sh\necho "the new one: $*"\n' | install -D /dev/stdin "$AION_HOME/upgrades/1f/scripts/aionctl"
  echo 1f >"$AION_HOME/upgrades/running"
  same "$(as_owner "$device/scripts/aionctl" backup there)" "the new one: backup there"
  has "$(device_ctl backup --help)" Usage
}

test_aionctl_backup_fails_while_its_disk_is_not_mounted() {
  a_home_of_nobody || return 0
  # shellcheck disable=SC2016 # of that shell
  unshare -m sh -c 'mount -t tmpfs stick "$0/stick" && "$0/scripts/aionctl" backup "$0/stick" --keep 7' "$device" <<<passphrase >/dev/null
  refused device_ctl backup "$device/stick" --keep 7
  has "$(cat "$AION_HOME/notices/backup-failed")" "Mount the separate disk"
  same "$(ls -A "$device/stick")" ""
}
