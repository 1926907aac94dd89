# shellcheck shell=bash disable=SC2154 # data-program.sh defines the settings.
# Decides which backups may be deleted. DIRECTORY/.manifests has these files for a backup:
#   BACKUP           its manifest
#   BACKUP.held      why the next backup does not replace it; stored because that one is deleted in time
#   BACKUP.released  an operator, or a later backup, has ended the hold
#   BACKUP.expired   it may be deleted, and these files once it is gone

records=/var/lib/rolecall-guard
# In percent of a count: a backup is held if the next one has less than this, until a later one has recovered.
MUCH_SMALLER=50
RECOVERED=90

# Positions may exceed the shell's integers.
is_behind() {
  [[ ${#1} -lt ${#2} || (${#1} -eq ${#2} && $1 < $2) ]]
}

# Backups from before manifests can only be compared by size.
compare_sizes() {
  local old new
  [[ -e $directory/$1 && -e $directory/$2 ]] || return 0
  old=$(du -sbD -- "$directory/$1" | cut -f 1) || return
  new=$(du -sbD -- "$directory/$2" | cut -f 1) || return
  [ $((new * 100)) -ge $((old * $3)) ] || echo "$2 is much smaller (bytes: $new instead of $old)"
}

# usage: why_not_replaced OLD NEW PERCENT    Prints nothing if NEW is as good as OLD.
why_not_replaced() {
  local count was now total=0 is_empty=yes smaller='' vanished=''
  local -A earlier later
  if [[ ! -e $manifests/$1 && ! -e $manifests/$2 ]]; then
    compare_sizes "$@"
    return
  elif ! parse_manifest earlier "$(cat -- "$manifests/$1" 2>/dev/null)"; then
    echo 'it has no readable manifest to compare with later backups'
    return
  elif ! parse_manifest later "$(cat -- "$manifests/$2" 2>/dev/null)"; then
    echo "$2 has no readable manifest"
    return
  fi
  for count in "${!earlier[@]}"; do
    was=${earlier[$count]}
    [[ $count != 'low '* ]] || total=$((total + was))
  done
  while read -r count; do
    was=${earlier["low $count"]}
    now=${later["low $count"]:-0}
    [ "${earlier["high $count"]:-$was}" -eq 0 ] || is_empty=no
    # Otherwise, a scratch database that is dropped every day would hold every backup.
    if [[ -z ${later["low $count"]:-} && $((was * 10)) -lt $total ]]; then
      [ "$was" -eq 0 ] || vanished+=" $count"
      continue
    fi
    [ $((now * 100)) -ge $((was * $3)) ] || smaller="$count: $now instead of $was"
  done < <(count_names "${!earlier[@]}")
  if [ "$is_empty" = yes ]; then
    return 0
  elif [ "${earlier[identity]}" != "${later[identity]}" ]; then
    echo "$2 is from another data set"
  elif is_behind "${later[position]:-0}" "${earlier[position]:-0}"; then
    echo "$2 is from an older copy of the data"
  elif [ -n "$smaller" ]; then
    echo "$2 is much smaller ($smaller)"
  elif [ -n "$vanished" ]; then
    [ ${#vanished} -le 300 ] || vanished="${vanished:0:300}... (see $manifests/$1)"
    warn dropped_data_expires "the backup $1 expires as usual, but has data that $2 lacks:$vanished"
  fi
}

hold_advice() {
  printf 'if data is missing, restore it. Otherwise, run on the host: %q release %q %q' "$0" "$directory" "$1"
}

# usage: update_hold BACKUP NEXT NEWEST IS_DUE    `report_hold` warns about a backup that is due to expire.
update_hold() {
  local held=$manifests/$1.held reason
  [ ! -e "$manifests/$1.released" ] || return 0
  if [ ! -e "$held" ]; then
    reason=$(why_not_replaced "$1" "$2" "$MUCH_SMALLER") || die "$name: could not compare the backups $1 and $2."
    [ -n "$reason" ] || return 0
    write_file "$held" "$reason"
    [ "$4" = 1 ] || warn backup_held "the backup $1 will not expire, because $reason" "$(hold_advice "$1")"
  fi
  # An older copy catches up in position and size, but never gets the writes that it missed.
  [[ $(<"$held") != *'older copy of the data' ]] || return 0
  reason=$(why_not_replaced "$1" "$3" "$RECOVERED") || die "$name: could not compare the backups $1 and $3."
  case $reason in
    '') mv -fT -- "$held" "$manifests/$1.released" ;;
    *'older copy of the data') write_file "$held" "$reason" ;;
  esac
}

open_directory() {
  directory=$(realpath -ms -- "$1")
  check_location "$directory" || die "$name: the backups in $directory are not on their volume. Take another backup once it is mounted."
  manifests=$directory/.manifests
  reports=$records/$name.held/$(sha256sum <<<"$directory" | cut -c 1-16)
  mkdir -p -- "$manifests" || die "$name: could not create $manifests."
}

# Replaces what `controller doctor` shows about this directory.
publish_holds() {
  [[ -n $1 || -e $reports ]] || return 0
  mkdir -p -- "${reports%/*}"
  write_file "$reports" "$1"
  "$guard" report-held || warn backup_not_reported 'could not report the held backups to controller doctor.'
}

report_hold() {
  local problem advice
  problem="the backup $1 is kept beyond its retention, because $(head -c 500 -- "$manifests/$1.held" | tr -d '\t\n')"
  advice=$(hold_advice "$1")
  warn backup_held "$problem" "$advice"
  printf '%s\t%s\t%s\n' "$name" "$problem" "${advice^}"
}

forget_backup() {
  rm -f -- "$manifests/$1"{,.held,.released,.expired}
}

expired() {
  local keep=$2 backups=("${@:3}") holds='' deletable=() index backup is_due
  [[ $keep =~ ^[1-9][0-9]{0,8}$ ]] || die "$name: the number of backups to keep must be at least 1, but is \"$keep\"."
  [[ ${backups[*]} != *[/$'\n']* ]] || die "$name: the name of a backup must not contain a slash or a line break."
  open_directory "$1"
  for backup in "$manifests"/*.expired; do
    backup=$(basename -- "$backup" .expired)
    [[ " ${backups[*]} " == *" $backup "* ]] || forget_backup "$backup"
  done
  for ((index = 0; index < ${#backups[@]} - 1; index++)); do
    backup=${backups[index]}
    is_due=$((index < ${#backups[@]} - keep))
    update_hold "$backup" "${backups[index + 1]}" "${backups[-1]}" "$is_due"
    [ "$is_due" = 1 ] || continue
    if [ -e "$manifests/$backup.held" ]; then
      holds+=$(report_hold "$backup")$'\n'
    else
      write_file "$manifests/$backup.expired" ''
      deletable+=("$backup")
    fi
  done
  publish_holds "$holds"
  [ ${#deletable[@]} -eq 0 ] || printf '%s\n' "${deletable[@]}"
}

# Prints the backups that match a pattern, oldest first. Those without a manifest come first, by name.
list_backups() {
  local backup taken now
  now=$(date -u +%Y-%m-%dT%H:%M:%S.%NZ)
  find "$directory/" -mindepth 1 -maxdepth 1 -name "$1" ! -name '.*' ! -name $'*\n*' -printf '%f\n' | while IFS= read -r backup; do
    taken=$(sed -n '/^note taken /{s///p;q}' "$manifests/$backup" 2>/dev/null)
    if [[ $taken > $now ]]; then
      warn backup_in_future "the backup $backup is dated in the future, so it is neither counted nor deleted."
    else
      printf '%s\t%s\n' "$taken" "$backup"
    fi
  done | LC_ALL=C sort -t $'\t' -k 1,1 -k 2V | cut -f 2-
}

rotate() {
  local backups deletable backup
  [ -d "$1" ] || die "$name: the backup directory $1 does not exist."
  open_directory "$1"
  mapfile -t backups < <(list_backups "$3")
  deletable=$(expired "$directory" "$2" "${backups[@]}") || exit 1
  while IFS= read -r backup; do
    [ -n "$backup" ] || continue
    [ $# -eq 3 ] || "${@:5}" "$backup" </dev/null || die "$name: could not delete the old backup $backup."
    rm -rf --one-file-system -- "${directory:?}/$backup" || die "$name: could not delete the old backup $directory/$backup."
    forget_backup "$backup"
  done <<<"$deletable"
}

release() {
  [ -e "$1/.manifests/$2.held" ] || die "$name: no backup named $2 is held in $1."
  open_directory "$1"
  mv -fT -- "$manifests/$2.held" "$manifests/$2.released" || exit 1
  publish_holds "$(grep -svF -- "the backup $2 is kept" "$reports")"
  [ ! -x "$copies_program" ] || "$copies_program" report
  echo "$2 now expires like any other backup."
}
