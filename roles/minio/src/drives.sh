#!/bin/sh
# Inspects the drives of a host.
# usage:
#   drives are-of KIND DRIVE...        Checks the format of drives with data: xl, or xl-single for a lone drive.
#   drives are-mounted DRIVE...        Checks that each drive is, or will be, outside the root file system.
#   drives are-owned-by ACCOUNT DRIVE  Checks that the drive's data belongs to ACCOUNT.
#   drives have-apart PARENT DRIVE     Checks that PARENT belongs to root, or at least not to the drive's owner.
#   drives deployments DRIVE...        Prints a line for each drive: its deployment ID, "blank" or "unreadable".
#   drives give-to ACCOUNT DRIVE       Changes the owner of the data. This is the only task that writes.
format=.minio.sys/format.json
task=$1
shift
case $task in
  are-of)
    kind=$1
    shift
    for drive; do
      [ ! -e "$drive/$format" ] || grep -qF "\"format\":\"$kind\"" "$drive/$format" || exit 1
    done
    ;;
  are-mounted)
    for path; do
      while [ ! -e "$path" ]; do path=$(dirname "$path"); done
      device=$(stat -c %d "$path") && [ "$device" != "$(stat -c %d /)" ] || exit 1
    done
    ;;
  deployments)
    for drive; do
      if text=$(LC_ALL=C cat "$drive/$format" 2>&1); then
        id=$(printf '%s' "$text" | sed -n 's/.*"id":"\([^"]*\)".*/\1/p')
        echo "${id:-unreadable}"
      else
        case $text in *'No such file or directory') echo blank ;; *) echo unreadable ;; esac
      fi
    done
    ;;
  are-owned-by) [ ! -e "$2/$format" ] || [ "$(stat -c %U "$2/$format")" = "$1" ] ;;
  # format.json goes last, so that are-owned-by fails after an interruption.
  give-to) find -H "$2" ! -path "$2/$format" -exec "$(command -v gnuchown || echo chown)" -h "$1:$1" {} + && chown "$1:$1" "$2/$format" ;;
  have-apart)
    owner=$(stat -c %U "$1")
    [ "$owner" = root ] || [ "$owner" != "$(stat -c %U "$2")" ]
    ;;
  *) exit 2 ;;
esac
