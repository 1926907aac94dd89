#!/bin/sh
# Keeps both passwords on the node before the site's new one replaces the current one, so that the role's scripts work
# before the cluster's password changes, and after a rollback.
# usage: elasticsearch-password kept|keep CLIENT_SH_TEXT    The new password is in PASSWORD.
# shellcheck disable=SC2154 # See client.sh.
# The sync of uutils flushes every disk and ignores write errors.
if command -v gnusync >/dev/null; then sync() { gnusync "$@"; }; fi
current=/etc/elasticsearch/password
# Before a node's first apply, there is nothing to keep.
[ -e "$current" ] && [ -e /etc/elasticsearch/member.conf ] || exit 0
eval "$2"

is_new() { [ "$(cat "$1" 2>/dev/null)" = "$PASSWORD" ]; }
store() { cp -p "$current" "$1.part" && cat >"$1.part" && sync "$1.part" && mv "$1.part" "$1"; }

# If an earlier change was interrupted or rolled back, this is not the current one.
accepted() {
  for file in "$current" "$current.previous" "$current.next"; do
    [ -e "$file" ] || continue
    status=$(ask_with "$file" --max-time 20 -o /dev/null -w '%{http_code}' "$here/_cat/master" 2>/dev/null) || :
    [ "$status" = 401 ] || {
      echo "$file"
      return
    }
  done
  echo "$current"
}

case "$1" in
  kept) is_new "$current" || is_new "$current.next" ;;
  keep) store "$current.previous" <"$(accepted)" && printf '%s\n' "$PASSWORD" | store "$current.next" ;;
esac
