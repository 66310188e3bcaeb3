# shellcheck shell=bash
# How all-in-one is started on a machine of one's own. Sourced after common.sh.

# The tuned flags of config/java/service.options; those that begin with -- every start needs.
# shellcheck disable=SC2034 # for the caller
all_in_one_options=$(grep '^-[XD]' "$project/config/java/service.options" | paste -sd' ' -)
