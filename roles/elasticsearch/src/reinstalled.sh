#!/bin/sh
# Labels the data directory, and keeps it usable after the system was reinstalled.
# shellcheck disable=SC2154 # See client.sh.
# The sync of uutils flushes every disk and ignores write errors.
if command -v gnusync >/dev/null; then sync() { gnusync "$@"; }; fi
# The install of uutils cannot overwrite a file from a pipe, and can lose data after a write error.
if command -v gnuinstall >/dev/null; then install() { gnuinstall "$@"; }; fi

label=$data/.rolecall-member-of

data_labelled() {
  [ ! -e "$member_of" ] || [ "$(cat "$member_of")" = "$(cat "$label" 2>/dev/null)" ]
}

# The server's account owns the directory. Unlike a redirection, install never writes through an existing name.
label_data() {
  ! data_labelled || return 0
  install -T -m 644 "$member_of" "$label"
  sync "$label" "$data"
}

data_owned() {
  for state in "$data/_state" "$data/nodes/0/_state"; do
    [ ! -e "$state" ] || [ "$(stat -c %U "$state")" = "$owner" ] || return 1
  done
}

# usage: own_other_files DIRECTORY…
# Changes only the files with the data's previous IDs, and none of root's.
own_other_files() {
  state=$data/_state
  [ -e "$state" ] || state=$data/nodes/0/_state
  chown=$(command -v gnuchown || echo chown)
  find -H "$@" -uid "$(stat -c %u "$state")" ! -uid 0 -execdir "$chown" -h "$owner" {} +
  find -H "$@" -gid "$(stat -c %g "$state")" ! -gid 0 -execdir "$chown" -h ":$account" {} +
}

# usage: own_data OTHER_DIRECTORY…
# `_state` goes last, so that data_owned fails after an interruption.
own_data() {
  cd "$data" || return 1
  own_other_files "$@"
  find . -mindepth 1 ! -path ./_state ! -path ./nodes/0/_state ! -name '.rolecall-*' ! -name lost+found \
    -execdir "$(command -v gnuchown || echo chown)" -h "$owner:$account" {} +
  find . -maxdepth 3 -name _state -execdir "$(command -v gnuchown || echo chown)" -h "$owner:$account" {} +
}
