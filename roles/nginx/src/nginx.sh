#!/bin/bash
# usage: nginx validate PATH CANDIDATE [REPLACED...]
#          tests the host's whole configuration, with CANDIDATE in place of PATH and without the REPLACED files
#        nginx certificates ROWS
#          for each row of NAME PORT FILE, prints whether the certificate in FILE is served
set -eu -o pipefail
task=$1 path=$2

# Prints the listen addresses in a configuration.
listeners() { sed 's/#.*//' | { grep -oE '\blisten\s+[^ ;]+' || true; } | awk '{ print $2 }' | sort -u; }

# For its address, `listen ADDRESS:PORT` hides every site that only has `listen PORT`.
refuse_hidden_sites() {
  local own address
  own=$(listeners <"$path")
  for address in $(listeners <<<"$1" | grep -E '^[0-9.]+:[0-9]+$' | grep -vE '^(127\.|0\.0\.0\.0:)'); do
    if grep -qxF "${address#*:}" <<<"$own" && ! grep -qxF "$address" <<<"$own"; then
      die "Another site has \"listen $address\", so ours would get no requests there. Move that site to sites-enabled or conf.d."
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
  [ -z "$problem" ] || die "$problem"
}

# nginx only warns about these, and ignores one of the sites.
refuse_taken_names() {
  local name
  while read -r name; do
    if awk -v name="$name" '$1 == "server_name" { sub(/;$/, ""); for (i = 2; i <= NF; i++) if ($i == name) found = 1 }
      END { exit !found }' "$path"; then
      die "Two sites have the name $name. Remove it from one of them."
    fi
  done < <(sed -n 's/.*conflicting server name "\([^"]*\)".*/\1/p' "$1")
}

# `nginx -t` accepts a port that is in use. The reload would fail, and so would the next start.
refuse_taken_ports() {
  local address pattern holder
  for address in $(listeners <"$path" | grep -E '^([0-9.]+:)?[0-9]+$'); do
    pattern='[0-9.]+'
    [[ $address != *:* ]] || pattern=${address%:*}
    holder=$(ss -Hltnp "sport = :${address#*:}" | awk -v pattern="^($pattern|0.0.0.0|[*]):" '$4 ~ pattern && !/"nginx"/ { print $6 }') || continue
    [ -z "$holder" ] || die "Port ${address#*:} is in use by $(cut -d '"' -f 2 <<<"$holder" | head -n 1). Stop it, or choose another port."
  done
}

# usage: report_certificate NAME PORT FILE    Prints nothing if nginx presents no certificate.
report_certificate() {
  local handshake served
  handshake=$(timeout 3 openssl s_client -connect "127.0.0.1:$2" -servername "${1/\*/any}" </dev/null 2>/dev/null) || true
  served=$(openssl x509 <<<"$handshake" 2>/dev/null) || return 0
  if [ "$served" = "$(openssl x509 -in "$3")" ]; then
    printf 'the certificate of %s:%s\t%s\n' "$@"
  else
    printf 'the certificate of %s:%s\t%s\n' "$1" "$2" "$(openssl x509 -noout -serial <<<"$served")"
  fi
}

case $task in
  validate)
    scratch=$(mktemp -d)
    trap 'rm -rf "$scratch"' EXIT
    cp -a "${path%/*}" "$scratch/sites"
    cp --remove-destination "$3" "$scratch/sites/${path##*/}"
    unshare --mount "$0" validate-mounted "$path" "$scratch" "${@:4}"
    ;;
  validate-mounted)
    old=$({ cat "$path" 2>/dev/null || true; } | listeners | xargs)
    mount --bind "$3/sites" "${path%/*}"
    touch "$3/empty"
    for replaced in "${@:4}"; do
      [ ! -e "$replaced" ] || mount --bind "$3/empty" "$replaced"
    done
    all=$(nginx -T 2>"$3/errors") || die "$(cat "$3/errors")"
    grep -qxF "# configuration file $path:" <<<"$all" || die "/etc/nginx/nginx.conf does not include $path."
    refuse_taken_names "$3/errors"
    refuse_hidden_sites "$all"
    refuse_new_default "$all" "$old"
    refuse_taken_ports
    ;;
  certificates)
    while read -r name port file; do
      report_certificate "$name" "$port" "$file"
    done <<<"$2"
    ;;
  *) exit 64 ;;
esac
