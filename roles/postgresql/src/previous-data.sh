#!/bin/bash
# Compares a restore with the data that it replaces. Part of postgresql.sh and patroni.sh, which set the variables.
# shellcheck disable=SC2154

# The birth time is needed because a later directory can reuse the inode.
identity_of() { stat -c '%i %W' "$1"; }

# usage: control_value DIRECTORY NAME
# pg_controldata exits with 0 even if the file is damaged.
control_value() {
  local values
  values=$(LC_ALL=C "$bin/pg_controldata" "$1" 2>&1) && ! grep -qi 'CRC checksum does not match' <<<"$values" || return
  sed -n "s/^$2: *//p" <<<"$values"
}

# usage: previous_value PREVIOUS RESTORED NAME
# Fails if the previous data is unreadable, or belongs to another cluster.
previous_value() {
  local id='Database system identifier'
  [ -n "$1" ] && [ "$(control_value "$1" "$id")" = "$(control_value "$2" "$id")" ] && control_value "$1" "$3"
}

# usage: find_gap PREVIOUS RESTORED REPLAYED-LSN
# A recovery without a target also ends, without an error, at a gap in the archive. Prints a message if it did.
find_gap() {
  local checkpoint
  if ! checkpoint=$(previous_value "$1" "$2" 'Latest checkpoint location'); then
    echo 'There is no readable previous data, so it is unknown whether the archive has the latest changes.' >&2
  elif ((16#${3%/*} < 16#${checkpoint%/*} || (16#${3%/*} == 16#${checkpoint%/*} && 16#${3#*/} < 16#${checkpoint#*/}))); then
    echo "The latest changes are missing: the WAL ends at $3, but $1 had reached $checkpoint. Keep that directory." \
      'To accept the loss, repeat the restore with --with unarchived=discard.'
  fi
}

# A resumed recipe skips its finished steps, even if the previous data was put back by hand.
verify_replaced() {
  [ ! -e "$replaced" ] || [ "$(head -n 1 "$replaced")" != "$(identity_of "$data")" ] ||
    fail "Nothing was restored: $data is the previous data again. Release the locks of this restore (controller locks), and start a new one."
}
