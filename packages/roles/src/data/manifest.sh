# shellcheck shell=bash disable=SC2154 # data-program.sh defines the settings.
# A manifest describes the contents of a backup. Its lines are:
#   format 1
#   identity TEXT
#   position NUMBER            optional
#   count NAME NUMBER [AFTER]  AFTER is the count once the backup had ended, if the data may have changed during it
#   note KEY TEXT              for the role's own use

NUMBER='(0|[1-9][0-9]{0,15})'
POSITION='^(0|[1-9][0-9]{0,39})$'

stored_identity() {
  local paths file
  paths=$(directories) || return
  file=${paths%%$'\n'*}/.rolecall-data-set
  if [ -L "$file" ] || [ ! -f "$file" ] || [ ! -s "$file" ]; then
    (umask 022 && write_file "$file" "$(cat /proc/sys/kernel/random/uuid)") || return
  fi
  head -c 100 "$file"
}

count_bytes() {
  local path
  directories | while read -r path; do
    [ -e "$path" ] || continue
    find "$path/" -ignore_readdir_race -name '.rolecall-*' -prune -o -type f -printf '%s\n' || exit
  done | awk '{ bytes += $1 } END { printf "bytes %.0f\n", bytes }'
}

# Turns the output of the role's `count` into manifest lines.
format_counts() {
  local line pattern="^(.*[^[:space:]])[[:space:]]+$NUMBER\$" found=no
  while read -r line; do
    [ -n "$line" ] || continue
    [[ $line =~ $pattern ]] || die "$name: could not count the data: expected a name and a whole number, but got \"${line:0:200}\"."
    echo "count ${BASH_REMATCH[1]//[[:space:]]/%20} ${BASH_REMATCH[2]}"
    found=yes
  done <<<"$1"
  [ "$found" = yes ] || die "$name: could not count the data: the command printed nothing."
}

describe() {
  local identity position counts
  "$guard" intact || exit 1
  identity=$(print_identity) || die "$name: could not identify the data set (exit status $?)."
  [[ $identity == *[![:space:]]* && $identity != *$'\n'* ]] ||
    die "$name: could not identify the data set: expected one line, but got \"${identity:0:200}\"."
  position=$(print_position) || die "$name: could not read the position of the data (exit status $?)."
  [[ $has_position == no || $position =~ $POSITION ]] ||
    die "$name: could not read the position of the data: expected a whole number, but got \"${position:0:200}\"."
  counts=$(print_counts) || die "$name: could not count the data (exit status $?)."
  counts=$(format_counts "$counts") || exit 1
  printf '%s\n' 'format 1' "identity $identity" ${position:+"position $position"} "$counts"
  # The controller stores files by checksum, so two backups must not have equal manifests.
  date -u '+note taken %Y-%m-%dT%H:%M:%S.%NZ'
}

# usage: parse_manifest ARRAY TEXT
# Fills an associative array with identity, position, and "low NAME" for each count. A count that was taken while the data
# changed also has "high NAME". Fails if it does not understand a line.
parse_manifest() {
  local -n fields=$1
  local key value first last pattern="^([^ ]+) $NUMBER( $NUMBER)?\$" has_counts=no
  fields=()
  while read -r key value; do
    case $key in
      format | identity | position) fields["$key"]=$value ;;
      count)
        [[ $value =~ $pattern ]] || return 1
        key=${BASH_REMATCH[1]}
        first=${BASH_REMATCH[2]}
        last=${BASH_REMATCH[4]:-$first}
        [ -z "${fields["low $key"]:-}" ] || return 1
        fields["low $key"]=$((first < last ? first : last))
        [ -z "${BASH_REMATCH[4]}" ] || fields["high $key"]=$((first < last ? last : first))
        has_counts=yes
        ;;
      note | '') ;;
      *) return 1 ;;
    esac
  done <<<"$2"
  [[ ${fields[format]:-} == 1 && -n ${fields[identity]:-} && ${fields[position]:-0} =~ $POSITION && $has_counts == yes ]]
}

# usage: count_names KEY...    Prints the names of the counts among the keys of parsed manifests.
count_names() {
  printf '%s\n' "$@" | sed -n 's/^low //p' | LC_ALL=C sort -u
}

capture() {
  local manifest=$1 first last count
  local -A before after
  shift
  first=$(describe) || exit 1
  parse_manifest before "$first" || die "$name: could not count the data: two counts have the same name."
  "$@" || exit
  last=$(describe) || exit 1
  parse_manifest after "$last" || die "$name: could not count the data: two counts have the same name."
  [ "${before[identity]}" = "${after[identity]}" ] || die "$name: the data set was replaced during the backup. Take another one."
  if [ "${first%note taken *}" != "${last%note taken *}" ]; then
    first=$(
      grep -v '^count ' <<<"$first"
      while read -r count; do
        echo "count $count ${before["low $count"]:-0} ${after["low $count"]:-0}"
      done < <(count_names "${!before[@]}" "${!after[@]}")
    )
  fi
  mkdir -p -- "$(dirname -- "$manifest")"
  rm -f -- "$manifest".{held,released,expired}
  write_file "$manifest" "$first"
}

# Compares one count of `restored` with `saved`, and fails if more is missing than expiry and concurrent writes explain.
verify_count() {
  local low=${saved["low $1"]} high=${saved["high $1"]:-}
  local found=${restored["low $1"]:-0} margin=${allowed["of $1"]:-0}
  local summary="$1: $found, but the backup has $low${high:+ to $high}"
  [ -z "$high" ] || margin=$((margin + high - low + low / 100 + 1))
  if [ "$found" -gt "${high:-$low}" ]; then
    warn restored_more_data "$summary. The rest may have been written since."
  elif [ "$found" -ge "$low" ]; then
    return 0
  elif [ "$is_point_in_time" = yes ]; then
    warn restored_less_data "$summary. Changes up to the recovery target were replayed."
  elif [ "$found" -ge $((low - margin)) ]; then
    warn restored_less_data "$summary. The rest may have expired, or changed during the backup."
  else
    echo "$name: $summary." >&2
    return 1
  fi
}

verify() {
  local manifest=$1 source=(print_counts) is_point_in_time=no is_complete=yes counts count summary
  local -A saved restored allowed=()
  shift
  while [ $# -gt 0 ]; do
    case $1 in
      --point-in-time) is_point_in_time=yes ;;
      --counts)
        shift
        source=(cat -- "${1:-}")
        ;;
      --allow)
        shift
        [[ ${1:-} =~ ^(.+)=$NUMBER$ ]] || usage
        allowed["of ${BASH_REMATCH[1]//[[:space:]]/%20}"]=${BASH_REMATCH[2]}
        ;;
      *) usage ;;
    esac
    shift
  done
  counts=$("${source[@]}") || die "$name: could not count the restored data (exit status $?)."
  counts=$(format_counts "$counts") || exit 1
  parse_manifest restored $'format 1\nidentity restored\n'"$counts" || die "$name: could not count the data: two counts have the same name."
  summary=$(awk 'NR <= 10 { printf "%s%s %s", (NR > 1 ? ", " : ""), $3, $2 } NR == 11 { printf " and more" }' <<<"$counts")
  if [ ! -e "$manifest" ]; then
    warn counts_not_compared 'the backup has no recorded counts, so the restore could not be checked for missing data.'
    echo "restored, but not compared with the backup: $summary"
    return
  fi
  parse_manifest saved "$(cat -- "$manifest")" || die "$name: $manifest is damaged or from a newer release, so the restore could not be verified."
  while read -r count; do
    verify_count "$count" || is_complete=no
  done < <(count_names "${!saved[@]}")
  [ "$is_complete" = yes ] || die "$name: the restored data is incomplete. Keep the backup and the previous data."
  echo "restore verified: $summary"
}
