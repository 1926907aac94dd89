#!/bin/sh
# usage: minio-member TASK (every task is idempotent)
#   whole                    checks both quorums, then prints the state of each server and drive
#   names                    restores the members' names in /etc/hosts
#   may-stop                 waits until the cluster can do without this member
#   is-healed                checks that all drives are online and healed, and scanned since the last server start
#   heal [always]            if not (or always), copies writes that a member missed while it was offline
#   heal-missed              like heal, but skipped while a server or drive is offline; the timer retries
#   count                    prints the number of objects
#   check-redundancy         fails if an object is stored as REDUCED_REDUNDANCY
#   bucket NAME VERSIONING ANONYMOUS     creates a bucket; "-" leaves a setting unchanged
#   policy NAME              creates a policy from the POLICY environment variable
#   user NAME                creates a user with the PASSWORD environment variable
#   grant NAME POLICIES      attaches these comma-separated policies and detaches all others
# shellcheck disable=SC2153

check_cluster() {
  ready || die "there is no write quorum"
  ready --cluster-read || die "there is no read quorum"
  states
}

# With manage_etc_hosts, cloud-init rewrites /etc/hosts on each boot, dropping the peers and changing this host's
# address.
restore_host_names() {
  wanted=$(awk '
    NR == FNR { at[$2] = $1; order[++known] = $2; next }
    {
      line = $0
      sub(/#.*/, "")
      kept = ""
      for (i = 2; i <= NF; i++) {
        if (!($i in at)) kept = kept " " $i
        else if (at[$i] == $1) { kept = kept " " $i; there[$i] = 1 }
        else changed = NR
      }
      if (changed != NR) print line
      else if (kept != "") print $1 "\t" substr(kept, 2)
    }
    END { for (i = 1; i <= known; i++) if (!(order[i] in there)) print at[order[i]] "\t" order[i] }
  ' /etc/minio/peers /etc/hosts)
  [ "$wanted" != "$(cat /etc/hosts)" ] || return 0
  cp -p /etc/hosts /etc/hosts.minio
  printf '%s\n' "$wanted" >/etc/hosts.minio
  mv /etc/hosts.minio /etc/hosts
}

# systemctl exits with 3 or 4 if the unit is not active. Any other failure says nothing about the server.
is_running() {
  status=0
  systemctl is-active --quiet minio || status=$?
  case $status in
    0) return 0 ;;
    3 | 4) return 1 ;;
    *) die "Could not tell whether MinIO is running: systemctl exited with $status" ;;
  esac
}

# Rolecall sets this for a drain if the operator has passed --allow-downtime.
is_downtime_allowed() { [ "${ROLECALL_ALLOW_DOWNTIME:-}" = 1 ]; }

may_stop() {
  ! is_downtime_allowed || return 0
  # A server that never became ready is not part of any quorum.
  is_running || return 0
  tries=0
  while [ "$tries" -lt 12 ]; do
    ready --maintenance && return 0
    tries=$((tries + 1))
    sleep 2
  done
  die "Cannot stop this member: MinIO would lose its write quorum, or drives are still healing. See mc --config-dir /etc/minio/mc admin info here."
}

# The totals in `mc admin info` lag behind by a run of MinIO's scanner, so this lists the objects.
count() {
  { mc --json ls --recursive here || echo '{"status":"error"}'; } | awk '
    /^."status":"error"/ { failed = 1 }
    /"type":"file"/ { objects++ }
    END { if (failed) exit 1; printf "objects %.0f\n", objects }
  ' || die "Could not list all objects. Check mc --config-dir /etc/minio/mc ls --recursive here."
}

# The start guard has no time to list objects, so it only knows about this class from the settings.
check_redundancy() {
  found=$({ mc --json ls --recursive --versions here || echo '{"status":"error"}'; } |
    grep -m 1 -E '^."status":"error"|"storageClass":"REDUCED_REDUNDANCY"') || return 0
  case $found in
    '{"status":"error"'*) die "Could not list all objects. Check mc --config-dir /etc/minio/mc ls --recursive here." ;;
  esac
  die "Objects such as $(printf '%s' "$found" | sed 's/.*"key":"\([^"]*\)".*/\1/') are stored as REDUCED_REDUNDANCY, so MinIO deletes them" \
    "if it starts with two blank drives. Copy them to STANDARD, or set settings.MINIO_STORAGE_CLASS_RRS to 'EC:1' so that the start guard protects them."
}

bucket() {
  mc mb --ignore-existing "here/$1"
  case "$2" in
    on) mc version enable "here/$1" ;;
    off) mc version suspend "here/$1" ;;
  esac
  [ "$3" = - ] || mc anonymous set "$3" "here/$1"
}

grant() {
  info=$(mc --json admin user info here "$1") || die "Could not read the policies of $1: $info"
  current_policies=$(printf '%s\n' "$info" | sed -n 's/.*"policyName":"\([^"]*\)".*/\1/p' | tr , ' ')
  desired_policies=$(echo "$2" | tr , ' ')
  # Attach first, so that the user never loses its access, even if a policy does not exist.
  for policy in $desired_policies; do
    case " $current_policies " in *" $policy "*) ;; *) mc admin policy attach here "$policy" --user "$1" ;; esac
  done
  for policy in $current_policies; do
    case " $desired_policies " in *" $policy "*) ;; *) mc admin policy detach here "$policy" --user "$1" ;; esac
  done
}

task=${1:-}
[ "$#" -eq 0 ] || shift
case "$task" in
  whole) check_cluster ;;
  names) restore_host_names ;;
  may-stop) may_stop ;;
  is-healed) is_healed ;;
  heal) heal "$@" ;;
  heal-missed) heal_missed ;;
  count) count ;;
  check-redundancy) check_redundancy ;;
  bucket) bucket "$@" ;;
  policy) printf '%s' "$POLICY" | mc admin policy create here "$1" /dev/stdin ;;
  # Pass the password on stdin to keep it out of the process list.
  user) printf '%s\n' "$PASSWORD" | mc admin user add here "$1" ;;
  grant) grant "$1" "${2:-}" ;;
  *) die "usage: minio-member whole|names|may-stop|is-healed|heal|heal-missed|count|check-redundancy|bucket|policy|user|grant" ;;
esac
