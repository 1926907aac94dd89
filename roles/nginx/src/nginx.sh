#!/bin/bash
# usage: nginx validate PATH CANDIDATE   tests the host's whole configuration, with CANDIDATE in place of PATH
#        nginx reload PATH PORT          reloads, and fails unless the status server on PORT shows PATH in use
set -eu -o pipefail
task=$1 path=$2

fail() {
  echo "$1" >&2
  exit 1
}

# Prints the listen addresses in a configuration.
listeners() { sed 's/#.*//' | { grep -oE '\blisten\s+[^ ;]+' || true; } | awk '{ print $2 }' | sort -u; }

# For its address, `listen ADDRESS:PORT` hides every site that only has `listen PORT`.
refuse_hidden_sites() {
  local own address
  own=$(listeners <"$path")
  for address in $(listeners <<<"$1" | grep -E '^[0-9.]+:[0-9]+$' | grep -vE '^(127\.|0\.0\.0\.0:)'); do
    if grep -qxF "${address#*:}" <<<"$own" && ! grep -qxF "$address" <<<"$own"; then
      fail "Another site has \"listen $address\", so ours would get no requests there. Move that site to sites-enabled or conf.d."
    fi
  done
}

# usage: refuse_new_default ALL OLD_ADDRESSES
# Without default_server, the first site on an address gets the requests for unknown names.
refuse_new_default() {
  local problem
  problem=$(awk -v own="$path" -v old=" $2 " '
    /^# configuration file .*:$/ { file = substr($0, 22, length($0) - 22) }
    { sub(/#.*/, "") }
    { for (text = $0; match(text, /(^|[ \t;{])listen[ \t]+[^;]+/); text = substr(text, RSTART + RLENGTH)) {
        directive = substr(text, RSTART + 1, RLENGTH - 1); split(directive, words); address = words[2]
        sub(/^(\*|0\.0\.0\.0):/, "", address)
        if (directive ~ /[ \t]default/) chosen[address] = 1
        if (!(address in first)) first[address] = file
        if (file !~ /\/zz-rolecall-/ && !(address in other)) other[address] = file
    } }
    END { for (address in other) if (first[address] == own && !(address in chosen) && !index(old, " " address " "))
      print "The site in " other[address] " would no longer be the default for " address ". Add default_server to its listen directive, or set `default` on one of ours." }' <<<"$1")
  [ -z "$problem" ] || fail "$problem"
}

# nginx only warns about these, and ignores one of the sites.
refuse_taken_names() {
  local name
  while read -r name; do
    if awk -v name="$name" '$1 == "server_name" { sub(/;$/, ""); for (i = 2; i <= NF; i++) if ($i == name) found = 1 }
      END { exit !found }' "$path"; then
      fail "Two sites have the name $name. Remove it from one of them."
    fi
  done < <(sed -n 's/.*conflicting server name "\([^"]*\)".*/\1/p' "$1")
}

runs() {
  exec 3<>"/dev/tcp/127.0.0.1/$1" || return 1
  printf 'GET /configuration HTTP/1.0\r\n\r\n' >&3
  [ "$(timeout 2 tail -n 1 <&3)" = "$2" ]
}

case $task in
validate)
  scratch=$(mktemp -d)
  trap 'rm -rf "$scratch"' EXIT
  cp -a "${path%/*}" "$scratch/sites"
  cp --remove-destination "$3" "$scratch/sites/${path##*/}"
  unshare --mount "$0" validate-mounted "$path" "$scratch"
  ;;
validate-mounted)
  old=$({ cat "$path" 2>/dev/null || true; } | listeners | xargs)
  mount --bind "$3/sites" "${path%/*}"
  all=$(nginx -T 2>"$3/errors") || fail "$(cat "$3/errors")"
  grep -qxF "# configuration file $path:" <<<"$all" || fail "/etc/nginx/nginx.conf does not include $path."
  refuse_taken_names "$3/errors"
  refuse_hidden_sites "$all"
  refuse_new_default "$all" "$old"
  ;;
reload)
  digest=$(sed -n 's|.*location = /configuration { return 200 \([0-9a-f]*\); }$|\1|p' "$path")
  systemctl reload nginx
  for _ in {1..100}; do
    if (runs "$3" "$digest") 2>/dev/null; then exit 0; fi
    sleep 0.1
  done
  grep -sF '[emerg]' /var/log/nginx/error.log | tail -n 3 >&2 || true
  fail 'nginx is still running with its previous configuration.'
  ;;
*) exit 64 ;;
esac
