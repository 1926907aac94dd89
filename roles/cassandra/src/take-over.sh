#!/bin/sh
# The variables come from node.conf.
# shellcheck disable=SC1091,SC2154
# usage: take-over TASK
# Makes a running Cassandra a member. Every task is idempotent.
#   save CONFIG    copies the configuration and the unit to /etc/cassandra/before-rolecall. Runs before anything else.
#   check          checks that the role's nodetool and login work, and that the variables SECRET_* are the keystore passwords, before any member stops
#   adopt          stops the old service and marks the data as a member's
set -eu
# The sync of uutils flushes every disk and ignores write errors.
if command -v gnusync >/dev/null; then sync() { gnusync "$@"; }; fi
# The install of uutils cannot overwrite a file from a pipe, and can lose data after a write error.
if command -v gnuinstall >/dev/null; then install() { gnuinstall "$@"; }; fi
data=/var/lib/cassandra saved=/etc/cassandra/before-rolecall

save() {
  [ ! -e "$saved" ] || return 0
  mkdir -p /etc/cassandra
  : >/etc/cassandra/taking-over
  rm -rf "$saved.part"
  mkdir -m 700 "$saved.part"
  find "$(dirname "$1")/" -maxdepth 1 -type f ! -name taking-over -exec cp -p -t "$saved.part" {} +
  [ ! -d "$(dirname "$1")/triggers" ] || cp -rp "$(dirname "$1")/triggers" "$saved.part/"
  systemctl cat cassandra.service >"$saved.part/cassandra.service"
  [ ! -f /usr/local/bin/nodetool ] || cp -p /usr/local/bin/nodetool "$saved.part/"
  sync -f "$saved.part"
  mv -T "$saved.part" "$saved"
}

check() {
  cat "$saved"/*.yaml | /usr/local/lib/rolecall/cassandra-admin has-secrets ||
    die "A secret in \`settings\` differs from the password in the cassandra.yaml of $name, or contains a quote or a backslash. No member was stopped."
  /usr/local/bin/nodetool status >/dev/null || die "The role's nodetool cannot reach Cassandra on $name. No member was stopped."
  /usr/local/lib/rolecall/cassandra-login is-superuser ||
    die "Cannot log in to Cassandra on $name as a superuser. Name an existing one in \`user\` and \`password\`. No member was stopped."
}

# The data directory belongs to the cassandra user, so root must not write to an existing path in it.
write_file() {
  rm -f "$data/$1.part"
  dd of="$data/$1.part" conv=excl,fsync status=none
  mv -fT "$data/$1.part" "$data/$1"
}
adopt() {
  [ ! -e "$data/member" ] || {
    rm -f /etc/cassandra/taking-over
    return 0
  }
  [ -d "$first_data/system" ] || die "$first_data on $name contains no Cassandra data. Check \`directories\`."
  # An update of the package would restart the member, regardless of the others.
  if [ "$(dpkg-query -W -f '${db:Status-Status}' cassandra 2>/dev/null)" = installed ]; then apt-mark hold cassandra; fi
  # These are read from the class path.
  for file in cassandra-topology.properties commitlog_archiving.properties; do
    [ ! -f "$saved/$file" ] || [ -e "/etc/cassandra/$file" ] || install -m 644 "$saved/$file" /etc/cassandra/
  done
  [ ! -d "$saved/triggers" ] || cp -rnp "$saved/triggers" /etc/cassandra/
  echo "$version" | write_file version
  echo "$peers" | tr ',' '\n' | { grep -vxF "$address" || :; } | sort | write_file ring
  /usr/local/lib/rolecall/cassandra-login remember
  write_file member </etc/cassandra/member
  sync "$data"
  rm -f /etc/cassandra/taking-over
  # Only the old unit knows how to stop a server that an init script has started.
  systemctl stop cassandra
  systemctl reset-failed cassandra 2>/dev/null || :
}

case "${1:-}" in
  save) save "$2" ;;
  check)
    . /etc/cassandra/node.conf
    check
    ;;
  adopt)
    . /etc/cassandra/node.conf
    adopt
    ;;
  *) exit 2 ;;
esac
