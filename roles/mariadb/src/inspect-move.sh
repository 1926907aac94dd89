# shellcheck shell=bash disable=SC2154 # inspect.sh runs this, and sets the variables.
# If the site names another directory than the server's options, and the data has moved there, inspects that one instead.
has_files() { [ -n "$(find "$1/" -mindepth 1 -maxdepth 1 ! -name lost+found ! -path "$2" -print -quit 2>/dev/null)" ]; }
# The command that decide.ts suggests creates .copied before it deletes anything.
is_complete() { [ -d "$wanted/mysql" ] && { [ -e "$wanted/.copied" ] || ! has_files "${data%/}" "$wanted"; }; }
if [ "${data%/}" != "$wanted" ] && [ -n "$wanted" ] && has_files "$wanted" ''; then
  if [ "$data" -ef "$wanted" ] || { is_complete && ! is_running; }; then
    echo moved
    data=$wanted
  else
    echo occupied
  fi
fi
