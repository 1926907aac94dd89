#!/bin/sh
# usage: old-servers TASK UNIT…
# Handles the servers that the role's own replaces.
#   check          compares their root account and settings with ROOT_USER, ROOT_PASSWORD and MINIO_… in the environment
#   check-cluster  takes MC PARITY URL… instead of units, and checks that a URL leads to a cluster with that parity
#   retire         stops them permanently
#   are-retired    checks that `retire` has finished
set -eu
home=/var/lib/minio
# Parameters take the place of these settings.
covered='VOLUMES|OPTS|ADDRESS|CI_CD|BROWSER|UPDATE|(ROOT_USER|ROOT_PASSWORD|ACCESS_KEY|SECRET_KEY)(_OLD|_FILE)?'

process_of() { echo "/proc/$(systemctl show --property MainPID --value "$1")"; }
drop_in_of() { echo "/etc/systemd/system/$1.d/rolecall-replaced.conf"; }

# usage: credential VARIABLE OLDER_VARIABLE
credential() {
  for variable; do
    path=$(effective "$environment" "${variable}_FILE")
    if [ -f "$path" ]; then cat "$path"; else effective "$environment" "$variable"; fi
  done | grep -m 1 . || echo minioadmin
}

check() {
  process=$(process_of "$1")
  [ -d "$process" ] || die "$1 has stopped since the plan. Start it, and apply again."
  [ -e "$(readlink "$process/exe")" ] ||
    die "$1 still runs a binary that has been replaced, so its release is unknown. Restart the old servers, and apply again."
  environment=$(tr '\0' '\n' <"$process/environ")
  # Access keys belong to root's name, and old releases sign them and encrypt all users with its password.
  [ "$(credential MINIO_ROOT_USER MINIO_ACCESS_KEY)" = "$ROOT_USER" ] ||
    die "root.user differs from MINIO_ROOT_USER of $1. Set its secret to that value, and apply again."
  [ "$(credential MINIO_ROOT_PASSWORD MINIO_SECRET_KEY)" = "$ROOT_PASSWORD" ] ||
    die "root.password differs from MINIO_ROOT_PASSWORD of $1. Set its secret to that value, and apply again."
  lost=
  for name in $(printf '%s\n' "$environment" | grep -oE '^MINIO_\w+' | grep -vxE "MINIO_($covered)"); do
    [ "$(printf '%s\n' "$environment" | last_value "$name")" = "$(env | last_value "$name")" ] || lost="$lost $name"
  done
  [ -z "$lost" ] || die "$1 has settings that the site lacks or changes:$lost. It is still serving. Copy them from its environment file (see \"systemctl cat $1\") to \`settings\`, and apply again."
}

# `retire` changes the account's home, which usermod refuses while the account has a process outside of containers.
check_account() {
  uid=$(id -u minio 2>/dev/null) || return 0
  [ "$(getent passwd minio | cut -d : -f 6)" != "$home" ] || return 0
  others=$(grep -lsE "^Uid:.*\b$uid\b" /proc/[0-9]*/status | while read -r status; do
    process=${status%/status}
    [ "$(stat -Lc %d:%i "$process/root" 2>/dev/null)" = "$(stat -Lc %d:%i /)" ] || continue
    printf '%s\n' "$@" | grep -qxF -- "$(sed -n 's|.*/||p' "$process/cgroup" | tail -n 1)" ||
      printf ' %s (PID %s)' "$(cat "$process/comm")" "${process##*/}"
  done)
  [ -z "$others" ] ||
    die "The take-over must change the home of the account minio, which also runs:$others. Stop these processes, and apply again."
}

# usage: ask_cluster URL...
# Prints `mc admin info` from the first URL that serves. The old certificate may be from any CA.
ask_cluster() {
  for url; do
    printf '%s\n' "$ROOT_USER" "$ROOT_PASSWORD" | mc alias set old "$url" --api S3v4 >/dev/null &&
      mc --json admin info old | grep '"mode":"online"' && return
  done
}

mc() { timeout 20 "$client" --config-dir "$work" --insecure "$@" 2>/dev/null; }

# MinIO may have its parity in its stored configuration, so only a running server can tell.
check_cluster() {
  client=$1 parity=$2
  shift 2
  work=$(mktemp -d)
  trap 'rm -rf "$work"' EXIT
  # A server that has just restarted needs a moment.
  deadline=$(($(date +%s) + 60))
  until info=$(ask_cluster "$@"); do
    [ "$(date +%s)" -lt "$deadline" ] ||
      die "The old MinIO does not answer at $1. Check that it serves, set \`tls\` and \`port\` to what its clients use, and apply again."
    sleep 2
  done
  # Some releases omit a parity of 0.
  actual=$(printf '%s\n' "$info" | sed -n 's/.*"standardSCParity":\([0-9]*\).*/\1/p')
  [ "${actual:=0}" = "$parity" ] ||
    die "The old MinIO has parity $actual, but the site has $parity. Set \`parity: $actual\`, and apply again."
}

# A second server on the same drives would corrupt them. Unlike a mask, a drop-in survives if a playbook writes the unit
# again.
block() {
  drop_in=$(drop_in_of "$1")
  mkdir -p "${drop_in%/*}"
  cat >"$drop_in" <<END
# minio.service has taken over this server's drives.
[Unit]
AssertPathExists=!$drop_in

[Service]
Restart=no
TimeoutStopSec=60
SendSIGKILL=yes
END
  "$(command -v gnusync || echo sync)" "$drop_in" "${drop_in%/*}" /etc/systemd/system
}

retire() {
  for unit; do block "$unit"; done
  systemctl daemon-reload
  systemctl disable --quiet --now "$@"
  systemctl reset-failed "$@" 2>/dev/null || :
  usermod --home "$home" minio
}

is_retired() { [ -e "$(drop_in_of "$1")" ] && [ "$(process_of "$1")" = /proc/0 ]; }

task=$1
shift
case $task in
  check)
    for unit; do check "$unit"; done
    check_account "$@"
    ;;
  check-cluster) check_cluster "$@" ;;
  retire) retire "$@" ;;
  are-retired) for unit; do is_retired "$unit"; done ;;
  *) exit 2 ;;
esac
