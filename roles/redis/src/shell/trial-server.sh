#!/bin/sh
# An empty server without a TCP port. Redis has no other way to check settings or ACL rules.
# shellcheck disable=SC2154

create_trial_dir() {
  trial_dir=$(mktemp -d) || exit 1
  trap 'rm -rf "$trial_dir"' EXIT
}

# usage: start_trial SUBJECT. Starts the server with $trial_dir/conf, or exits with its error.
start_trial() {
  chown -R "$engine" "$trial_dir" || exit 1
  timeout -k 5 120 setpriv --reuid "$engine" --regid "$engine" --init-groups "$engine-server" "$trial_dir/conf" \
    --port 0 --unixsocket "$trial_dir/socket" --dir "$trial_dir" --logfile '' --syslog-enabled no --save '' >"$trial_dir/log" 2>&1 &
  pid=$!
  until [ "$("$engine-cli" -s "$trial_dir/socket" ping 2>/dev/null)" = PONG ]; do
    if ! kill -0 "$pid" 2>/dev/null; then
      echo "$product does not start with these $1:" >&2
      # Omit notices, and line numbers that refer to the temporary files.
      grep -v '^$\|[0-9] \* \|# WARNING\|, at line ' "$trial_dir/log" | tail -n 8 |
        sed "s/^[0-9]*:[A-Z] [^#]* # //; s|$trial_dir/users:[0-9]*: ||g" >&2
      exit 1
    fi
    sleep 0.1
  done
}

stop_trial() {
  kill "$pid"
  wait "$pid" || :
}
