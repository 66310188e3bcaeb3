# shellcheck shell=bash disable=SC2154 # of benchmarks/pods
# The memory of a master that runs the press, and of an idle worker. Sourced by benchmarks/pods.

pods_press() {
  the_press_runs_unchanged
  a_worker_joins
  sleep "$seconds"
  memory_of_pods "with the press"
  memory_of_pods "of an idle worker" worker
}
