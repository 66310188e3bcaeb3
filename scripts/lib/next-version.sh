# shellcheck shell=bash
# bash next-version.sh AION_HOME RUNNING: called by the launcher every few seconds. If the services.yml from the master asks for a
# different AION version, unpacks it and prints its id, followed by a reason if it can't run here. Otherwise prints nothing.
# The launchers of earlier packages call this script too, so its arguments and output must not change. If it fails, they fall back to the
# copy in their own package.
set -uo pipefail
home=$1 running_id=$2 upgrades=$1/upgrades

main() {
  local reason=''
  grep -qsF '# This file comes from the master: ' "$home/config/services.yml" || return 0
  # `aionArchives` names the folder with the archives of the wanted version, and a line "# program ID ./FOLDER" gives that folder's id.
  # Without `aionArchives`, the id is "installed", which stands for the version of the installed package.
  target_id=$(awk '{ gsub(/["\047\r]/, "") } /^aionArchives: / { folder = "./" $2 } /^# program / && $4 == folder { id = $3 }
    END { print folder ? id : "installed" }' "$home/config/services.yml")
  [ -n "$target_id" ] && [ "$target_id" != "$running_id" ] && ! grep -qsxF "$target_id" "$upgrades/failed" || return 0
  if [ "$target_id" != installed ] && [ ! -x "$upgrades/$target_id/scripts/service" ]; then
    [ -d "$home/programs/versions/$target_id" ] || return 0 # the archive has not arrived yet
    reason=$(unpack_archive)
    rm -rf "$upgrades/new"
  fi
  echo "$target_id $reason"
}

# unpack_archive: unpacks the archive for this architecture while the old version keeps running. Prints the reason if that fails.
unpack_archive() {
  local platform archive staging_folder=$upgrades/new
  read -r _ _ platform <"${BASH_SOURCE[0]%/*}/../../VERSION"
  for archive in "$home/programs/versions/$target_id"/*.tar.gz; do
    [[ $(tar -xzOf "$archive" --wildcards --no-wildcards-match-slash --occurrence '*/VERSION') == "AION "*" $platform" ]] || continue
    rm -rf "$staging_folder" "${upgrades:?}/$target_id"
    { mkdir "$staging_folder" && tar -xzf "$archive" -C "$staging_folder" --strip-components=1 --no-same-owner; } || exit_with_reason "its archive can't be unpacked; is the disk full?"
    [ -x "$staging_folder/scripts/launcher" ] || exit_with_reason "this AION version is too old to be installed from a master"
    "$staging_folder/java/bin/java" -version >&2 || exit_with_reason "its Java runtime does not run on this device"
    "$staging_folder/scripts/share-classes" "$staging_folder/java" >&2
    { sync -f "$staging_folder" && mv "$staging_folder" "$upgrades/$target_id"; } || exit_with_reason "it can't be written to the disk"
    return
  done
  exit_with_reason "no archive of AION is for $platform"
}
exit_with_reason() { echo "$1" && exit; }

main
