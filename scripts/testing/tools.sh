# shellcheck shell=bash source-path=SCRIPTDIR
# Tests how `make run` provides a missing JDK or Maven, using fake archives. Sourced by scripts/test.

an_archive() { # FILE: creates an archive with a top-level folder, like the real ones
  mkdir -p "$own/source/maven-1/bin"
  printf '#!/bin/sh\necho it runs\n' >"$own/source/maven-1/bin/mvn"
  chmod +x "$own/source/maven-1/bin/mvn"
  tar -czf "$1" -C "$own/source" maven-1
}

test_tools_are_fetched_and_checked() {
  an_archive "$own/maven.tar.gz"
  export AION_MAVEN_URL=file://$own/maven.tar.gz
  # shellcheck source=../building/tools.sh
  . "$here/building/tools.sh"
  ln -s "$here" "$own/scripts"
  project=$own tools=$own/tools
  maven_hash=$(sha512sum <"$own/maven.tar.gz" | cut -d' ' -f1)
  fetch_maven 2>"$own/said" || bad "$(cat "$own/said")"
  same "$("$tools/maven/bin/mvn")" "it runs"

  # A download with a wrong hash is reported, and the build must not use what was there before.
  maven_hash=${maven_hash//[0-9]/0}
  ! fetch_maven 2>"$own/said" || bad "a file with another hash was taken"
  has "$(cat "$own/said")" "has a wrong checksum"
  [ ! -e "$tools/maven" ] || bad "something of it was kept"
}

test_tools_are_asked_for_not_taken() {
  # Uses a copy, because the clone may have downloaded its tools already, or may be building.
  mkdir "$own/bin" "$own/project"
  cp -R "$here" "$own/project/"
  local program
  for program in bash dirname readlink sed id grep cat cut cksum find mkdir sort touch tput uname; do ln -s "$(type -P "$program")" "$own/bin/"; done
  refused env -u JAVA_HOME PATH="$own/bin" AION_INSTALL=no AION_JDK_PLACES=/none "$own/project/scripts/build" --run none
  has "$output" "A JDK 25 or newer is needed"
  refused env PATH="$own/bin" AION_INSTALL=no "$own/project/scripts/build" --run none
  has "$output" "sudo apt-get install maven"
}

test_tools_are_offered_in_one_question() {
  # shellcheck source=../building/tools.sh
  . "$here/building/tools.sh"
  # shellcheck disable=SC2329 # need_tools calls them
  {
    has_jdk() { [ -e "$own/offered" ]; }
    install_packages() { echo "$1" >>"$own/offered"; }
    maven_program() { :; }
  }
  offered_with() { # WHAT-APT-HAS
    rm -f "$own/offered"
    printf '#!/bin/sh\nprintf "%s"\n' "$1" >"$own/apt-cache" && chmod +x "$own/apt-cache"
    (PATH=$own need_tools page) 2>"$own/said" || echo fails >>"$own/offered"
    paste -sd, "$own/offered"
  }
  same "$(offered_with 25.0.1)" "openjdk-25-jdk-headless nodejs npm python3-venv,fails"
  same "$(offered_with '')" "curl nodejs npm python3-venv,fails"
  has "$(cat "$own/said")" "set AION_WEB_PAGE=no"
  same "$(AION_WEB_PAGE=no offered_with '')" "curl python3-venv"
}

test_tools_that_fail_do_not_leave_a_part_out() {
  mkdir -p "$own"/{bin,project/avis-frontend}
  cp -R "$here" "$project/config" "$project/pom.xml" "$own/project/"
  touch "$own/project/avis-frontend/package-lock.json"
  printf '#!/bin/sh\necho v22.0.0\n' | tee "$own/bin/mvn" >"$own/bin/node"
  printf '#!/bin/sh\necho no network >&2\nexit 1\n' | tee "$own/bin/python3" >"$own/bin/npm"
  chmod +x "$own"/bin/*
  local as=(env -u AION_PAGE -u AION_WEB_PAGE PATH="$own/bin:$PATH" AION_INSTALL=no)
  refused "${as[@]}" "$own/project/scripts/page" "$own/page"
  has "$output" "no network"
  "${as[@]}" AION_WEB_PAGE=no "$own/project/scripts/page" "$own/page"
  refused "${as[@]}" "$own/project/scripts/images"
  has "$output" "not installed: python3-venv"
  has "$output" READY_MADE=none
}

test_tools_pass_over_a_maven_that_is_too_old() {
  # shellcheck source=../building/tools.sh
  . "$here/building/tools.sh"
  tools=$own/tools PATH=$own:$PATH
  maven_of() { printf '#!/bin/sh\necho "Apache Maven %s"\n' "$1" >"$own/mvn" && chmod +x "$own/mvn"; }
  maven_of 3.6.3
  refused maven_program
  maven_of 3.10.1
  same "$(maven_program)" "$own/mvn"
}

test_build_waits_for_another_one_of_the_clone() {
  command -v flock >/dev/null || { left_out "there is no flock"; return 0; }
  mkdir -p "$own"/{bin,project/module/target}
  cp -R "$here" "$own/project/"
  touch "$own/project/module/pom.xml"
  # shellcheck disable=SC2016 # of that script
  printf '#!/bin/sh\n[ "$1" != --version ] || exit 0\necho begins >>%s\ntimeout 120 sh -c "until grep -qs under.way %s; do sleep 0.1; done"\necho ends >>%s\ntouch %s\n' "$own/built" "$own/first $own/second" "$own/built" "$own/project/module/target/module.jar" >"$own/bin/mvn"
  chmod +x "$own/bin/mvn"
  local first second
  PATH=$own/bin:$PATH "$own/project/scripts/build" --if-needed module 2>"$own/first" &
  first=$!
  PATH=$own/bin:$PATH "$own/project/scripts/build" --if-needed module 2>"$own/second" &
  second=$!
  wait "$first" || bad "$(cat "$own/first")"
  wait "$second" || bad "$(cat "$own/second")"
  # The second build skips what the first has built.
  same "$(tr '\n' ' ' <"$own/built")" "begins ends "
  has "$(cat "$own/first" "$own/second")" "Another build of this clone is running"
}

test_prometheus_alerts_fire() {
  command -v promtool >/dev/null || { left_out "promtool is not installed"; return 0; }
  promtool test rules "$here/testing/prometheus-rules.test.yml" >"$own/said" 2>&1 || bad "$(cat "$own/said")"
}
