# shellcheck shell=bash
# AION's services, as config/services.txt lists them. Sourced after common.sh.

# services COLUMN...: these columns of each of them, a line a service: `services 2 4` for image and Actuator's port.
services() {
  awk -v columns="$*" '!/^#/ && NF { n = split(columns, c, " "); for (i = 1; i <= n; i++) printf "%s%s", $c[i], i < n ? " " : "\n" }' \
    "$project/config/services.txt"
}
service_modules() { services 1; }
service_images() { services 2; }
