name: CI
on:
  push:
    branches: [main]
  pull_request:
  schedule:
    - cron: "17 1 * * *" # every suite
permissions:
  contents: read
jobs:
  ci:
    runs-on: ubuntu-24.04
    timeout-minutes: ${{ github.event_name == 'schedule' && 360 || 80 }}
    steps:
      - uses: actions/checkout@v5
        with:
          fetch-depth: 0 # .ci/run chooses suites by what has changed
          persist-credentials: false
      - uses: actions/setup-java@v5
        with:
          distribution: temurin
          java-version: 25
      # For MongoDB, and versions of Redis that Ubuntu lacks.
      - uses: mamba-org/setup-micromamba@v2
      - run: kind create cluster --config scripts/testing/given/kind.yml --kubeconfig "$RUNNER_TEMP/kubeconfig" --wait 5m
      # As root, it installs what the suites need.
      - run: >
          sudo env "PATH=$PATH" "JAVA_HOME=$JAVA_HOME" "KUBECONFIG=$RUNNER_TEMP/kubeconfig" "AION_CLUSTER=$PWD/scripts/testing/given"
          .ci/run ${NIGHTLY:+--all} ${BASE:+--since "$BASE"}
        env:
          BASE: ${{ github.event.pull_request.base.sha }}
          NIGHTLY: ${{ github.event.schedule }}
