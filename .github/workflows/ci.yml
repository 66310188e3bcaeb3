name: CI
on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 1 * * *" # the nightly tier
  workflow_dispatch: # the release tier: every suite
permissions:
  contents: read
jobs:
  plan:
    runs-on: ubuntu-24.04
    outputs:
      suites: ${{ steps.plan.outputs.suites }}
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # .ci/run chooses suites by what has changed
          persist-credentials: false
      # Four suites need a shared volume, a registry or a power cut, which a kind cluster does not offer.
      - id: plan
        shell: bash
        run: |
          plan=$(.ci/run --plan ${TIER:+"$TIER"} ${BASE:+--since "$BASE"})
          planned=$(awk '$2 == "runs" { print $3 }' <<<"$plan")
          echo "::notice::$(tail -n 1 <<<"$plan")"
          echo "suites=$(grep -Evx "$NOT_ON_KIND" <<<"$planned" | jq -Rnc '[inputs]')" >>"$GITHUB_OUTPUT"
          if left_out=$(grep -Ex "$NOT_ON_KIND" <<<"$planned"); then echo "::notice::Left out, because kind can't run them: ${left_out//$'\n'/ }"; fi
        env:
          NOT_ON_KIND: cluster-(git|builds|failover|folder)
          BASE: ${{ github.event.pull_request.base.sha }}
          TIER: ${{ github.event_name == 'schedule' && '--nightly' || github.event_name == 'workflow_dispatch' && '--all' || '' }}
  suite:
    needs: plan
    name: ${{ matrix.suite }}
    runs-on: ubuntu-24.04
    timeout-minutes: 120
    strategy:
      fail-fast: false
      matrix:
        suite: ${{ fromJSON(needs.plan.outputs.suites) }}
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # some suites build the last release
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      # For MongoDB, and versions of Redis that Ubuntu lacks.
      - uses: mamba-org/setup-micromamba@v2
      - if: startsWith(matrix.suite, 'cluster')
        run: kind create cluster --config scripts/testing/given/kind.yml --kubeconfig "$RUNNER_TEMP/kubeconfig" --wait 5m
      # MariaDB can't take over the data of the runner's MySQL.
      - if: matrix.suite == 'test' || matrix.suite == 'ready-mades'
        run: sudo apt-get purge -y 'mysql-server*' && sudo rm -rf /var/lib/mysql
      # As root, it installs what the suite needs. The others expect what the suite `test` builds.
      - run: |
          as_root() { sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" "KUBECONFIG=$RUNNER_TEMP/kubeconfig" "AION_CLUSTER=$PWD/scripts/testing/given" AION_INSTALL=yes "$@"; }
          case $SUITE in lint | build | test | newcomer) ;; *) as_root scripts/build --if-needed ;; esac
          as_root .ci/run "$SUITE"
        env:
          SUITE: ${{ matrix.suite }}
