# shellcheck shell=bash
# Starts and stops the RabbitMQ that the tests of all modules share. Source it after common.sh and install.sh.

test_servers=$project/.run/test-servers

# newest_rabbitmq_up: starts RabbitMQ from an image, or else from the distribution's package, and exports its URLs for the tests.
# Starts nothing if AION_TEST_RABBITMQ already names a RabbitMQ.
newest_rabbitmq_up() {
  local why=''
  [ -z "${AION_TEST_RABBITMQ:-}" ] && ! rabbitmq_up engine || return 0
  say "  RabbitMQ of an image: left out, because no container engine has or can pull it."
  package_installed || install_packages "rabbitmq-server redis-server" || fail "The tests need RabbitMQ and Redis: $why"
  package_rabbitmq_up
}

package_rabbitmq_up() {
  rabbitmq_up packages || fail "RabbitMQ of the distribution's package did not start:" "$(tail -n 5 "$test_servers/packages.log")"
}

package_installed() {
  { [ -x /usr/lib/rabbitmq/bin/rabbitmq-server ] || command -v rabbitmq-server; } && command -v redis-server
} >/dev/null

# Starts the servers without the embedded store, whose jar an earlier build may have left.
rabbitmq_up() { # PROVIDER
  local properties
  rabbitmq_down
  mkdir -p "$test_servers"
  properties=$(env -u AION_RABBITMQ_URL -u AION_RABBITMQ_MANAGEMENT_URL -u AION_REDIS_URL -u AION_MONGODB_URL AION_STORE_JAR=/none \
    "$project/scripts/servers" up --state "$test_servers/$1" --provider "$1" 2>"$test_servers/$1.log") || return 1
  AION_TEST_RABBITMQ=$(sed -n 's/^aion.rabbitmq.url=//p' "$properties")
  AION_TEST_RABBITMQ_MANAGEMENT=$(sed -n 's/^aion.rabbitmq.management-url=//p' "$properties")
  export AION_TEST_RABBITMQ AION_TEST_RABBITMQ_MANAGEMENT
}

rabbitmq_down() {
  local state
  for state in "$test_servers"/*/; do
    [ ! -d "$state" ] || "$project/scripts/servers" forget --state "$state" >/dev/null 2>&1 || true
  done
  rm -rf "$test_servers"
}
