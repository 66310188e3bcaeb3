# shellcheck shell=bash
# Tests access to a cluster's AION through an Ingress. Sourced by scripts/system-test after cluster.sh.

page_host=aion.example.com

# Follows docs/kubernetes/network.md, but without a real Ingress: curl sends the headers that its controller would.
people_sign_in_behind_an_ingress() {
  local address cookie token
  k create configmap aion-settings "--from-literal=AION_PAGE_HOSTS=$page_host" --from-literal=AION_AVIS_BACKEND_SIGN_IN_PROXIES=10.0.0.0/8 >/dev/null
  quietly aion build-master HOST=master WITH="ferretdb envoy ingress"
  quietly aion apply-master
  token=$(on master cat /var/lib/aion/prj/token)
  forward aion-avis 11085
  curl -sS --fail -X PUT -H "Authorization: Bearer $token" -H 'Content-Type: application/json' \
    -d '{"role": "viewer", "password": "correct horse"}' "http://127.0.0.1:$forwarded/api/users/anna" >/dev/null
  no_forwards
  address=$(k get pod -l app.kubernetes.io/name=aion-avis -o 'jsonpath={.items[0].status.podIP}')
  has "$(curl -sS "http://$address:11085/")" "is not a known name of this host"
  has "$(at_page "$address" /)" '<div id="page">'
  has "$(at_page "$address" /api/session)" '"obstacle":""'
  lacks "$(at_page "$address" /api/logs)" '"lines"'
  has "$(at_page "$address" /api/session -D "$work/headers" -H 'Content-Type: application/json' -d '{"name": "anna", "password": "correct horse"}')" '"role":"viewer"'
  # Extracts the cookie with sed, because curl keeps a Secure cookie only on an encrypted connection.
  cookie=$(sed -n 's/^set-cookie: \([^;]*\).*/\1/Ip' "$work/headers")
  has "$(at_page "$address" /api/logs -H "Cookie: $cookie")" '"lines"'
  has "$(at_page "$address" /api/services -H "Cookie: $cookie")" '"name":"'
  k delete configmap aion-settings >/dev/null
  quietly aion build-master HOST=master WITH="ferretdb envoy"
  quietly aion apply-master
}
at_page() { curl -sS -H "Host: $page_host" -H 'X-Forwarded-Proto: https' -H 'X-Forwarded-For: 192.168.1.20' "http://$1:11085$2" "${@:3}"; }
