#!/bin/sh
# usage: trial SERVER CLIENT SET_SIZE
#
# Starts SERVER on throwaway drives with the settings in the environment, and exits with 0 only if it serves the root
# account (ROOT_USER, ROOT_PASSWORD). SETTINGS_FILE is the text that shared.env is about to get.
# ALLOW_DOWNGRADE=true accepts a SERVER that is older than the installed one.
#
# shellcheck disable=SC2153
set -eu
server=$1 client=$2 set_size=$3
config=/etc/minio
installed=/opt/minio/current/minio
timeout=${TRIAL_SECONDS:-120}
# The trial server must not act as the real one: it would edit the bucket records in etcd or DNS, replay queued events,
# and write to the real logs. MinIO starts even if these settings are wrong.
skipped='MINIO_\(ETCD\|DNS_WEBHOOK\|NOTIFY\|AUDIT\|LOGGER\|LOG\|LAMBDA\|CALLHOME\|SUBNET\|UPDATE\)[A-Z0-9_]*'

contains() { [ -r "$1" ] && printf '%s' "$2" | cmp -s - "$1"; }
release_of() { "$1" --version 2>/dev/null | sed -n '1s/.*RELEASE\.\([0-9T-]*\)Z.*/\1/p'; }

is_installed() {
  [ "$(readlink -f "$installed")" = "$(readlink -f "$server")" ] && contains "$config/shared.env" "$SETTINGS_FILE" &&
    [ "$(cat "$config/root-user")" = "$ROOT_USER" ] && [ "$(cat "$config/root-password")" = "$ROOT_PASSWORD" ]
}

# The plan compares the versions stated in the site. This compares the versions that the binaries report.
refuse_downgrade() {
  old=$(release_of "$installed") new=$(release_of "$server")
  [ -n "$old" ] && [ -n "$new" ] && [ "${ALLOW_DOWNGRADE:-}" != true ] || return 0
  [ "$(printf '%s\n' "$old" "$new" | sort | head -n 1)" = "$old" ] ||
    die "MinIO $new is older than the installed $old, and may not read its data. To downgrade anyway, set allowDowngrade: true."
}

prepare() {
  mkdir "$work/certs"
  [ ! -d "$config/certs/CAs" ] || ln -s "$config/certs/CAs" "$work/certs/CAs"
  printf '%s\n' "$ROOT_USER" >"$work/root-user"
  printf '%s\n' "$ROOT_PASSWORD" >"$work/root-password"
  # A configuration file takes precedence over MINIO_VOLUMES, which could name the real drives.
  {
    printf 'version: v2\naddress: "127.0.0.1:0"\nconsole-address: "127.0.0.2:0"\ncerts-dir: "%s"\n' "$work/certs"
    printf 'pools:\n  - args:\n'
    for drive in $(seq "$set_size"); do printf '      - "%s"\n' "$work/drive-$drive"; done
    [ "$set_size" -eq 1 ] || printf '    set-drive-count: %s\n' "$set_size"
  } >"$work/pools.yaml"
  for name in $(env | sed -n "s/^\\($skipped\\)=.*/\\1/p"); do unset "$name"; done
  if [ -e "${MINIO_CONFIG_ENV_FILE:-}" ]; then
    sed "/^[[:space:]]*\\(export \\)\\?[[:space:]]*${skipped}[[:space:]]*=/d" "$MINIO_CONFIG_ENV_FILE" >"$work/more.env"
    export MINIO_CONFIG_ENV_FILE="$work/more.env"
  fi
  [ "${MINIO_ROOT_USER_FILE:-}" != "$config/root-user" ] || export MINIO_ROOT_USER_FILE="$work/root-user"
  [ "${MINIO_ROOT_PASSWORD_FILE:-}" != "$config/root-password" ] || export MINIO_ROOT_PASSWORD_FILE="$work/root-password"
  export HOME="$work" MINIO_CI_CD=1 MINIO_UPDATE=off
}

# The server picks a free port. Its log shows MINIO_SERVER_URL instead if that is set, so look the port up in /proc.
listening_port() {
  sockets=$(find "/proc/$pid/fd" -lname 'socket:*' -printf '%l' 2>/dev/null) || :
  awk -v sockets="$sockets" '$4 == "0A" && $2 ~ /^0100007F:/ && index(sockets, "[" $10 "]") { print substr($2, 10); exit }' /proc/net/tcp
}

mc() { timeout 10 "$client" --config-dir "$work/mc" --no-color "$@"; }

serves() {
  port=$(listening_port)
  [ -n "$port" ] || return 1
  printf '%s\n%s\n' "$ROOT_USER" "$ROOT_PASSWORD" | mc alias set --api S3v4 trial "http://127.0.0.1:$((0x$port))" &&
    mc ready trial && mc admin policy list trial
}

reject() {
  die "MinIO rejected the new settings in a trial start, so no member was changed: $1. Correct release, settings or root in the site."
}
# Prints the first matching line of the log, with the hint that may follow it.
logged() {
  grep -a -m 1 -A 1 "$1" "$work/log" | sed -n '1p;2,${/^ *>/p}' | tr -s ' \n' ' ' | sed 's/[. ]*$//' | cut -c 1-500
}

is_installed 2>/dev/null && exit 0
refuse_downgrade
umask 077
work=$(mktemp -d "${TMPDIR:-/var/tmp}/minio-trial.XXXXXX")
pid=
trap '[ -z "$pid" ] || { kill -KILL "$pid" 2>/dev/null && wait "$pid" 2>/dev/null; } || :; rm -rf "$work"' EXIT
trap 'exit 1' HUP INT TERM
prepare
"$server" server --config "$work/pools.yaml" >"$work/log" 2>&1 &
pid=$!
deadline=$(($(date +%s) + timeout))
until serves >"$work/reply" 2>&1; do
  if ! kill -0 "$pid" 2>/dev/null; then
    pid=
    reason=$(logged '^\(FATAL\|ERROR\|panic\)')
    reject "${reason:-it exited: $(tail -n 1 "$work/log")}"
  fi
  if [ "$(date +%s)" -ge "$deadline" ]; then
    reason=$(logged '^Error: ')
    reject "it did not serve the root account within $timeout s (${reason:-$(tail -n 1 "$work/reply")})"
  fi
  sleep 0.5
done
# For these, the server only logs an error, and then runs without a whole group of settings.
reason=$(logged '^Error: \(Invalid\|Unable to\) .*\([Cc]onfig\|Compression\)')
[ -z "$reason" ] || reject "$reason"
echo "MinIO accepted the new settings in a trial start."
