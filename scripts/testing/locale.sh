# shellcheck shell=bash
# Tests AION started without a locale, as under cron, systemd or a bare ssh, or with a locale that is not installed. Sourced
# by scripts/test, whose small project it uses.

test_names_are_read_without_a_locale() {
  a_small_project
  echo "microservices: {}" >"$own/日本.yml"
  mkdir "$own/home"
  local locale
  for locale in LC_ALL=C LC_CTYPE=UTF-8 LANG=xx_XX.UTF-8; do
    rm -f "$own/home/applied"
    env -u LANG -u LC_CTYPE -u LC_ALL "$locale" AION_HOME="$own/home" "$own/project/scripts/aionctl" apply -f "$own/日本.yml" \
      2>"$own/said" || bad "$locale: $(cat "$own/said")"
    same "$(cat "$own/home/applied")" "microservices: {}"
  done
}
