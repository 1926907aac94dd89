#!/bin/bash
# usage: rolecall-copies-NAME TASK
#   take TIMER COMMAND...   takes a local copy, deletes the expired ones, and updates the report
#   rotate                  does the same after a copy that was taken by hand; does nothing within `take`
#   report                  updates the report that `controller backups` reads
# shellcheck disable=SC2154 # scripts.ts puts the settings and location.sh in front.
set -u -o pipefail
MAX_LIST_BYTES=50000

# usage: find_copies FORMAT
find_copies() {
  [ ! -e "$directory" ] || find "$directory/" -mindepth 1 -maxdepth 1 -name "$pattern" ! -name '.*' ! -name $'*[\t\n]*' -printf "$1"
}

list_directory() {
  local copy taken type bytes held
  check_location "$directory" || return
  find_copies '%f\t%Ts\t%y\t%s\n' | while IFS=$'\t' read -r copy taken type bytes; do
    held=''
    [ ! -e "$directory/.manifests/$copy.held" ] || read -r held <"$directory/.manifests/$copy.held"
    if [ ${#delete[@]} -gt 0 ]; then
      bytes=$(sed -n '/^note bytes \([0-9]*\)$/{s//\1/p;q}' "$directory/.manifests/$copy" 2>/dev/null)
    elif [ "$type" != f ]; then
      bytes=$(du -sbD -- "$directory/$copy" | cut -f 1)
    fi
    printf 'copy\t%s\t%s\t%s\t%.500s\n' "$copy" "$taken" "$bytes" "${held//$'\t'/ }"
  done
}

list_with_tool() {
  local copy taken bytes held
  print_copies | while read -r copy taken bytes held || [ -n "$copy" ]; do
    [ -n "$copy" ] || continue
    [[ "$taken $bytes" =~ ^[0-9]{1,11}\ [0-9]{1,15}$ ]] || die "$name: expected a name, a time and a size, but got \"$copy $taken $bytes\"."
    printf 'copy\t%s\t%s\t%s\t%.500s\n' "$copy" "$taken" "$bytes" "${held//$'\t'/ }"
  done
}

list_newest() {
  if [ -n "$directory" ]; then list_directory; else list_with_tool; fi |
    LC_ALL=C sort -t $'\t' -k 3,3nr -k 2,2Vr |
    LC_ALL=C awk -v limit="$MAX_LIST_BYTES" '(size += length + 1) <= limit { print; next } { rest++ } END { if (rest) print "omitted\t" rest }'
}

print_failure() { printf 'failure\t%s\t%(%s)T\t%s\n' "$1" -1 "$2"; }

# Every user can read the report, so it never quotes a command's output.
print_report() {
  local timer copies
  printf 'format\t1\n'
  for timer in "${timers[@]}"; do
    if [ "$timer" != "$1" ]; then
      grep -sF $'failure\t'"$timer"$'\t' "$report"
    elif [ "$2" != 0 ]; then
      print_failure "$timer" "$timer.service failed with exit status $2. Run on the host: journalctl -u $timer"
    fi
  done
  if ! copies=$(list_newest); then
    echo "warning: $name: could not list the local copies. [code: backup_not_reported]" >&2
    print_failure - "the local copies could not be listed. Run on the host: $0 report"
    copies=$(grep -sE '^(copy|omitted)' "$report")
  fi
  printf '%s\n' "$copies"
}

# usage: update_report TIMER STATUS
update_report() (
  umask 022
  mkdir -p "${report%/*}" && (umask 077 && : >>"$report.lock") && exec 9>>"$report.lock" && flock -w 300 9 &&
    print_report "$@" | dd of="$report.new" conv=fsync status=none &&
    mv -fT "$report.new" "$report" && exit
  die "$name: could not write $report. Check whether the disk is full or read-only."
)

rotate() { "$data_program" rotate "$directory" "$keep" "$pattern" ${delete[0]:+--} "${delete[@]}"; }

take_and_rotate() {
  local before new status=0
  before=$(find_copies '%f/%T@\n')
  ROLECALL_TAKING_COPY=$name "$@" || status=$?
  new=$(find_copies '%f/%T@\n' | grep -vxFf <(echo "$before") | sed -n '1s,/.*,,p')
  if [ "$status" = 0 ]; then
    [ -n "$new" ] || die "$name: the command did not create $directory/$pattern."
  else
    # A command that keeps failing after it has finished its copy would otherwise fill the disk.
    [[ -n $new && -e $directory/.manifests/$new ]] || return "$status"
  fi
  rotate && return "$status"
}

if [ "$*" = report ]; then
  update_report '' 0
elif [[ $* == rotate && -n $directory ]]; then
  [ "${ROLECALL_TAKING_COPY:-}" = "$name" ] || { rotate && update_report '' 0; }
elif [[ ${1:-} == take && $# -ge 3 ]]; then
  running=$2
  shift 2
  trap 'update_report "$running" $? || exit 1' EXIT
  trap 'exit 143' HUP INT TERM
  if [ -n "$directory" ]; then take_and_rotate "$@"; else "$@"; fi
else
  die "usage: $0 report | rotate | take TIMER COMMAND..."
fi
