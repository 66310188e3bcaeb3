# shellcheck shell=bash
# Tests the archive as users get it, without a JDK or a clone. Sourced by scripts/system-test and testing/system-tests/upgrade.

deb=$project/.run/last-packages/aion.deb
archive=$project/.run/last-packages/aion.tar.gz

# Builds the packages. Several suites need them, so a commit without local changes is packaged only once.
packages_are_made() {
  local folder=${deb%/*} commit='' file
  [ -n "$(git -C "$project" status --porcelain 2>&1)" ] || commit=$(git -C "$project" rev-parse HEAD)
  [ ! -f "$folder/$commit" ] || return 0
  rm -rf "$folder" && mkdir -p "$folder"
  "$project/scripts/package" 2>"$folder/log" || fail "$(cat "$folder/log")"
  while read -r file; do
    case $file in *.deb) cp "$project/$file" "$deb" ;; *.tar.gz) cp "$project/$file" "$archive" ;; esac
  done < <(sed -n 's|.* \(target/[^ ]*\): .*|\1|p' "$folder/log")
  [ -z "$commit" ] || touch "$folder/$commit"
}

an_archive_runs_without_jdk_and_clone() {
  local state=$own/state-package root bare
  mkdir "$own/unpacked"
  tar -xzf "$archive" -C "$own/unpacked"
  root=$(echo "$own"/unpacked/aion-*/)
  # Runs without HOME and JAVA_HOME, and with only the PATH that every Debian has.
  bare=(env -i PATH=/usr/bin:/bin "${root}bin/aion")
  # Runs a copy of the example, as users do before they edit it.
  cp "${root}examples/host-watch/services.yml" "$own/mine.yml"
  "${bare[@]}" run "$own/mine.yml" --state "$state" --ports "$(free_base)" --for 5s >"$own/out" 2>"$own/err" || bad "$(cat "$own/err")"
  has "$(tail -n 1 "$own/out")" '"lost":0'
  lacks "$(tail -n 1 "$own/out")" '"kanban":0,'
  same "$("${bare[@]}" --version)" "$(cat "${root}VERSION")"
  # Microservices run on this Java, so it must include locale data, the compiler and the debugger.
  echo 'void main() throws Exception { IO.print(java.text.NumberFormat.getInstance(Locale.GERMANY).parse("12,5")); }' >"$own/Comma.java"
  same "$("${root}java/bin/java" -agentlib:jdwp=transport=dt_socket,server=y,suspend=n,quiet=y,address=127.0.0.1:0 "$own/Comma.java")" 12.5
  refused "${bare[@]}" get services --url http://127.0.0.1:1
  (cd "$own/unpacked" && "${bare[@]}" new service mine --lang python) 2>"$own/err" || bad "$(cat "$own/err")"
  ls "$own"/unpacked/mine/lib/aion_kanban-*.whl >/dev/null || bad "the new microservice has no client"
  (cd "$own/unpacked" && "${bare[@]}" new service watch --lang java) 2>"$own/err" || bad "$(cat "$own/err")"
  JAVA_HOME=${root}java "$own/unpacked/watch/run" --test >"$own/err" 2>&1 || bad "$(tail -n 30 "$own/err")"
  "$here/servers" forget --state "$state" >/dev/null 2>&1 || true
}
