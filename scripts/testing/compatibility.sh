# shellcheck shell=bash
# scripts/compatibility on a small project of its own. Sourced by scripts/test.

test_compatibility_holds_what_was_promised() {
  has_python || return 0
  local own_project=$own/project
  mkdir -p "$own_project/scripts/testing" "$own_project/clients/python/src/aion"
  cp "$project/scripts/compatibility" "$own_project/scripts/"
  cp -R "$project/scripts/testing/compatibility" "$own_project/scripts/testing/"
  cd "$own_project" || bad "no project"
  echo 'from aion.client import run' >clients/python/src/aion/__init__.py
  echo >clients/python/src/aion/testing.py
  printf 'def run(handler, *, idle=None, quiet=False): ...\n' >clients/python/src/aion/client.py
  # shellcheck disable=SC2016 # for make
  printf 'run: ## runs\n\t@scripts/run $(PORTS) $(FOR)\nstop:\n\t@scripts/stop\n' >Makefile
  scripts/compatibility --write make client-python 2>/dev/null
  same "$(cat config/compatibility/make.txt)" $'make run\nmake run FOR=\nmake run PORTS=\nmake stop'

  # What is new is named with the command that adds it, and nothing else is wrong.
  printf 'more:\n\t@scripts/more\n' >>Makefile
  printf 'def run(handler, *, idle=None, quiet=False, more=1): ...\n' >clients/python/src/aion/client.py
  refused scripts/compatibility make client-python
  has "$output" "    make more"
  has "$output" "    aion.run(more=)"
  has "$output" "scripts/compatibility --write"
  lacks "$output" "no longer"
  scripts/compatibility --write make client-python 2>/dev/null
  scripts/compatibility make client-python 2>"$own/said" || bad "$(cat "$own/said")"

  # shellcheck disable=SC2016 # for make
  sed -i 's/ \$(PORTS)//' Makefile
  printf 'def run(handler, more, *, idle=None): ...\n' >clients/python/src/aion/client.py
  refused scripts/compatibility make client-python
  has "$output" "    make run PORTS="
  has "$output" "    aion.run(handler)"
  has "$output" "    aion.run(quiet=)"
  lacks "$output" "FOR="
  has "$output" "Put it back"
  # --write keeps what is gone.
  refused scripts/compatibility --write make
  has "$(cat config/compatibility/make.txt)" "make run PORTS="
}

# The manual and the schema are written by a build: the code decides.
test_compatibility_sees_an_option_that_only_the_manual_still_has() {
  has_python || return 0
  local own_project=$own/project
  mkdir -p "$own_project"/{docs/reference,scripts/testing,config/compatibility,aionctl/src/main/java}
  cp "$project/scripts/compatibility" "$own_project/scripts/"
  cp -R "$project/scripts/testing/compatibility" "$own_project/scripts/testing/"
  cd "$own_project" || bad "no project"
  # shellcheck disable=SC2016 # Markdown
  printf '### aionctl apply\n\n```text\nUsage: aionctl apply [--dry-run] [--keep]\n```\n' >docs/reference/aionctl.md
  printf 'aionctl apply\naionctl apply --dry-run\naionctl apply --keep\naionctl apply -k\n' >config/compatibility/aionctl.txt
  printf '@Command(name = "apply")\nclass Apply extends Shared {\n@Option(names = "--dry-run")}' >aionctl/src/main/java/Apply.java
  printf 'class Shared {\n@Option(names = {"-k", "--keep"})}' >aionctl/src/main/java/Shared.java
  scripts/compatibility aionctl 2>"$own/said" || bad "$(cat "$own/said")"
  printf 'class Shared {}' >aionctl/src/main/java/Shared.java
  refused scripts/compatibility aionctl
  has "$output" "    aionctl apply --keep"
  lacks "$output" "--dry-run"
}

test_compatibility_misses_a_renamed_field_of_an_answer() {
  has_python || return 0
  mkdir -p "$own/project/docs/reference"
  (cd "$project" && cp -R --parents scripts/compatibility scripts/testing/compatibility config/compatibility/http.txt "$own/project")
  sed 's/"workMicros"/"work"/' "$project/docs/reference/openapi.json" >"$own/project/docs/reference/openapi.json"
  ! "$own/project/scripts/compatibility" http 2>"$own/said" || bad "it passed"
  has "$(cat "$own/said")" "GET /api/board -> services.workMicros"
}

# What needs nothing built; scripts/verify looks at all of it.
test_compatibility_of_this_project() {
  has_python || return 0
  "$here/compatibility" aionctl environment grpc http make properties services-yml client-python 2>"$own/said" || bad "$(cat "$own/said")"
}

has_python() {
  python3 -c 'import sys; sys.exit(sys.version_info < (3, 11))' 2>/dev/null || { left_out "there is no python3 (3.11 or newer)"; return 1; }
}
