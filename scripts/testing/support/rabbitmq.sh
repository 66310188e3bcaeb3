# shellcheck shell=bash
# The RabbitMQ that the tests of all modules share. Sourced after common.sh and install.sh.

test_servers=$project/.run/test-servers

# rabbitmqs_up one|all: starts them and names them to the tests. `one` is that of an image, which is the newest, or else that of
# the distribution's package; `all` is both. A RabbitMQ that the environment names stands for that of the image.
rabbitmqs_up() {
  local engine='' package=''
  export AION_TEST_RABBITMQ AION_TEST_RABBITMQ_MANAGEMENT AION_TEST_OTHER_RABBITMQ AION_TEST_OTHER_RABBITMQ_MANAGEMENT
  rabbitmqs_down
  mkdir -p "$test_servers"
  if [ -z "${AION_TEST_RABBITMQ:-}" ]; then rabbitmq_up engine & engine=$!; fi
  if [ "$1" = all ] && package_installed; then rabbitmq_up packages & package=$!; fi
  if [ -n "$engine" ] && ! wait "$engine"; then
    engine=''
    say "  RabbitMQ of an image: left out, because no container engine has or can pull it."
    if [ -z "$package" ] && { package_installed || install_packages "rabbitmq-server redis-server"; }; then
      rabbitmq_up packages & package=$!
    fi
  fi
  if [ -n "$package" ]; then
    wait "$package" || fail "RabbitMQ of the distribution's package did not start:" "$(tail -n 5 "$test_servers/packages.log")"
  elif [ "$1" = all ] || [ -z "${AION_TEST_RABBITMQ:-}$engine" ]; then
    say "  RabbitMQ of the distribution's package: left out, because it is not installed (sudo apt-get install rabbitmq-server redis-server)."
  fi
  [ -z "$engine" ] || name_rabbitmq engine AION_TEST_RABBITMQ
  [ -z "$package" ] || name_rabbitmq packages "$([ -n "${AION_TEST_RABBITMQ:-}" ] && echo AION_TEST_OTHER_RABBITMQ || echo AION_TEST_RABBITMQ)"
}

package_installed() {
  { [ -x /usr/lib/rabbitmq/bin/rabbitmq-server ] || command -v rabbitmq-server; } && command -v redis-server
} >/dev/null

# Without the embedded store, which an earlier build may have left.
rabbitmq_up() { # PROVIDER
  env -u AION_RABBITMQ_URL -u AION_RABBITMQ_MANAGEMENT_URL -u AION_REDIS_URL -u AION_MONGODB_URL AION_STORE_JAR=/none \
    "$project/scripts/servers" up --state "$test_servers/$1" --provider "$1" >"$test_servers/$1.log" 2>&1
}

name_rabbitmq() { # PROVIDER VARIABLE
  local properties=$test_servers/$1/aion.properties
  printf -v "$2" %s "$(sed -n 's/^aion.rabbitmq.url=//p' "$properties")"
  printf -v "$2_MANAGEMENT" %s "$(sed -n 's/^aion.rabbitmq.management-url=//p' "$properties")"
}

rabbitmqs_down() {
  local state
  for state in "$test_servers"/*/; do
    [ ! -d "$state" ] || "$project/scripts/servers" forget --state "$state" >/dev/null 2>&1 || true
  done
  rm -rf "$test_servers"
}
