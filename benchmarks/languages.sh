# shellcheck shell=bash
# Builds and runs the programs in clients/LANGUAGE/benchmark. Expects `project` to be set.
#   prepare_LANGUAGE                     builds them. Sets `skip_reason` to a note on missing tools, which callers print after a failure
#   run_LANGUAGE PROGRAM ARGUMENT...     runs one of them

bench_tools=$project/.run/bench-tools skip_reason=''

prepare_java() { :; }

prepare_python() {
  skip_reason="there is no python3 with venv"
  command -v python3 >/dev/null && python3 -c 'import venv, ensurepip' || return 1
  mkdir -p "$bench_tools"
  [ -x "$bench_tools/python/bin/pip" ] || python3 -m venv "$bench_tools/python"
  "$bench_tools/python/bin/pip" install --disable-pip-version-check -q "$project/clients/python"
}
run_python() { "$bench_tools/python/bin/python" "$project/clients/python/benchmark/$1.py" "${@:2}"; }

prepare_go() {
  skip_reason="there is no go"
  command -v go >/dev/null && (cd "$project/clients/go" && GOTOOLCHAIN=local go build -o "$bench_tools/go/" ./benchmark/...)
}
# The caller may set the array `within` to a command prefix, such as `chrt --rr 10` for real-time priority.
run_go() { ${within[@]+"${within[@]}"} "$bench_tools/go/$1" "${@:2}"; }

prepare_node() {
  skip_reason="there is no node and npm"
  command -v node >/dev/null && command -v npm >/dev/null || return 1
  mkdir -p "$bench_tools/node/clients"
  cp -R "$project/clients/node" "$bench_tools/node/clients/"
  (cd "$bench_tools/node/clients/node" && npm ci --ignore-scripts --no-audit --no-fund && npx tsc -p tsconfig.test.json)
}
run_node() { node "$bench_tools/node/clients/node/build/benchmark/$1.js" "${@:2}"; }
