# shellcheck shell=bash disable=SC2154 # common.sh defines the paths.
# A drill uses a private server without a network, events or replication, so that the host's own server is not touched.

DRILL_START_SECONDS=3600

# usage: compare_copy MANIFEST COUNTS    A drill's host has no data set, and so no data program that could do this.
compare_copy() {
  local lines line name found saved
  local -A allowed
  [ -e "$1" ] || return 0
  lines=$(allowances "$1")
  while read -r line; do
    allowed["${line%=*}"]=${line##*=}
  done <<<"$lines"
  while read -r name found saved; do
    [ $((saved - found)) -le "${allowed["$name"]}" ] || die "The backup is incomplete: $name is $found instead of $saved. Take another one."
    echo "warning: $name: $found, but the backup has $saved. [code: restored_less_data]" >&2
  done < <(shortfalls "$1" "$2")
}

# usage: drill ARCHIVE [READER…]
drill() {
  local counts
  copy=/var/lib/mysql-drill
  trap 'kill $(jobs -p) 2>/dev/null || true; wait; rm -rf --one-file-system "$copy"' EXIT
  unpack "$1" "$copy" "$SPARE_BYTES" "${@:2}"
  chown -R "mysql:$(id -g mysql)" "$copy"
  mariadbd --defaults-file="$copy/backup-my.cnf" --user=mysql --datadir="$copy" --socket="$copy/socket" --pid-file="$copy/pid" \
    --skip-networking --skip-grant-tables --skip-slave-start --log-error="$copy/log" >/dev/null 2>&1 &
  connection=(--no-defaults --socket="$copy/socket")
  SECONDS=0
  until mariadb-admin "${connection[@]}" --silent ping >/dev/null; do
    if [ "$SECONDS" -gt "$DRILL_START_SECONDS" ] || ! kill -0 $! 2>/dev/null; then
      die "The temporary server did not start: $(tail -n 15 "$copy/log")"
    fi
    sleep 1
  done
  counts=$(count_restored)
  compare_copy "$copy/$MANIFEST" "$counts"
  report_counts "$copy/$MANIFEST" "$counts"
}
