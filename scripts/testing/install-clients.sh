# shellcheck shell=bash
# Follows docs/clients/install.md word for word, outside the clone: all commands and programs come from that page.
# Sourced by scripts/test.

test_new_service_installs_as_the_page_says() {
  local language made=() not_all=''
  # Waits for the test of all languages, which also downloads into the user's repository, because Maven 3 does not lock it.
  [ ! -d "$work/new_service_runs_in_each_language" ] || until_true 900 test -e "$work/new_service_runs_in_each_language/ended" || true
  export MAVEN_OPTS="$short_maven"
  ! command -v go >/dev/null || own_go_cache
  clone_from_address
  for language in python go node java; do
    if installs "$language"; then made+=("watch-$language"); else not_all="$not_all${not_all:+, }$language ($why)"; fi
  done
  [ -z "$not_all" ] || left_out "$not_all"
  [ ${#made[@]} -gt 0 ] || return 0
  run_installed "${made[@]}"
}

# installs LANGUAGE: installs the client from the package into $own/package, and from the Git URL into $own/git. Fails and sets `why` if a tool or a
# registry is missing.
installs() {
  local section file
  case $1 in python) section=Python ;; go) section=Go ;; node) section=Node.js ;; java) section=Java ;; esac
  why="its tools are missing"
  case $1 in
    python) python3 -c 'import ensurepip, sys; sys.exit(sys.version_info < (3, 11))' 2>/dev/null ;;
    go) command -v go ;;
    node) command -v npm ;;
    java) command -v mvn ;;
  esac >/dev/null || return 1
  # The clone reuses the working tree's packages, and packs again only if its sources differ.
  if packed "$1"; then
    mkdir -p "$own/aion/clients/dist"
    cp -R "$project/clients/dist/$1" "$project/clients/dist/.$1-made" "$own/aion/clients/dist/"
  fi
  follow "$section" "$own/package" "From a git address" || { cannot "$1"; return 1; }
  if [ "$1" = java ]; then
    for file in "$own"/package/watch-java/lib/io/aion/*/*/*.{jar,pom}; do same "$(cat "$file.sha1")  -" "$(sha1sum <"$file")"; done
    return 0
  fi
  follow "$section" "$own/git" "From the package" || { cannot "$1"; return 1; }
  # One run under AION is enough. Outside AION, a complaint about AION's variables proves that the program found its client.
  case $1 in
    python) refused env -i "$own/git/watch-python/.venv/bin/python" "$own/git/watch-python/watch.py" ;;
    go) output=$(env -i "$own/git/watch-go/watch" 2>&1) ;;
    node) refused env -i "$(command -v node)" "$own/git/watch-node/watch.js" ;;
  esac
  [[ $output =~ SERVICE_NAME|AION_AMQP_URL ]] || bad "in $1:" "$output"
  [ "$1" = node ] || return 0
  # The root package.json must match that of clients/node, and install nothing else from the repository. npm always adds READMEs.
  local installed=$own/git/watch-node/node_modules/@aion/kanban
  same "$(described "$installed")" "$(described "$project/clients/node")"
  same "$(ls "$installed")" "$(printf '%s\n' LICENSE README.ja.md README.md dist package.json)"
}

follow() { # SECTION FOLDER OTHER_WAY
  mkdir -p "$2"
  (cd "$2" && bash -euo pipefail -c "$(steps_of "$1" "$3")") >"$own/said" 2>&1
}

# steps_of SECTION OTHER_WAY: prints that section of the page as a script. A block after "Save this as `FILE`:" is written to that file. A block
# after a line that starts with OTHER_WAY is skipped. Any other block is run.
steps_of() {
  awk -v heading="## $1" -v other="$2" '
    !inside && /^## / { here = $0 == heading }
    !here { next }
    inside && /^```$/ { inside = 0; if (file != "") print "END_OF_FILE"; next }
    inside { if (!skipped) print; next }
    /^```/ { inside = 1; if (file != "") print "cat >" file " <<\\END_OF_FILE"; next }
    NF { skipped = index($0, other) == 1; file = match($0, /Save this as `[^`]*`:$/) ? substr($0, RSTART + 14, RLENGTH - 16) : "" }
  ' "$project/docs/clients/install.md" | sed "s|/path/to/aion|$own/aion|g"
}

# run_installed SERVICE...: runs the page's last step for each service, on the working tree's AION, which is already built. Skipped microservices
# get no kanban, so AION does not start them.
run_installed() {
  local steps state=$work/state-installed
  steps=$(steps_of "Running them" none)
  (cd "$own/package" && bash -euc "$(sed '/^END_OF_FILE$/q' <<<"$steps")")
  steps=$(sed "1,/^END_OF_FILE$/d; s|$own/aion|$project|" <<<"$steps")
  "$here/run" --state "$state" --ports "$(free_base)" --services "$own/package/services.yml" -- \
    bash "$here/testing/installed-clients-answer.sh" "$(head -n 1 <<<"$steps")" "$(tail -n 1 <<<"$steps")" "$@" >"$own/said" 2>&1 || {
    tail -n 5 "$state"/home/run/*/output.log >>"$own/said" 2>&1 || true
    bad "$(cat "$own/said")"
  }
}

# Puts the module from Git into a cache that is deleted with the test. All other modules come from the user's cache.
own_go_cache() {
  GOPROXY=file://$(go env GOMODCACHE)/cache/download,$(go env GOPROXY)
  GOFLAGS="$(go env GOFLAGS) -modcacherw"
  GOMODCACHE=$own/modules
  export GOPROXY GOFLAGS GOMODCACHE
}

# Commits the working tree to a local repository that Git finds at https://example.com/aion.git, and clones it to $own/aion. Git is configured to
# reach nothing else.
clone_from_address() {
  local served=$own/served/aion.git
  git init -q --bare "$served"
  # Disables compression, because the repository is packed for each clone and all clones are deleted with the test.
  git --git-dir="$served" config core.compression 0
  git --git-dir="$served" config pack.window 0
  local git=(git --git-dir="$served" --work-tree="$project" -c user.name=test -c user.email=test@example.com)
  "${git[@]}" add -A "$project"
  "${git[@]}" commit -qm "The working tree"
  printf '[url "file://%s/"]\ninsteadOf = https://example.com/\n[protocol]\nallow = never\n[protocol "file"]\nallow = always\n' \
    "$own/served" >"$own/gitconfig"
  export GIT_CONFIG_GLOBAL=$own/gitconfig
  git clone -q https://example.com/aion.git "$own/aion"
}

described() { # FOLDER of a package.json
  node -p 'const { description, keywords, files, scripts, ...rest } = JSON.parse(fs.readFileSync(process.argv[1])); JSON.stringify(rest, null, 1)' \
    "$1/package.json"
}
