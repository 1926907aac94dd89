# shellcheck shell=sh
# Package queries for supported.sh on Debian and Ubuntu.
installed_version() { dpkg-query --show --showformat '${db:Status-Status} ${Version}\n' "$1" 2>/dev/null | sed -n 's/^installed //p'; }
candidate_version() { apt-cache policy "$1" | sed -n 's/^ *Candidate: \([0-9]\)/\1/p'; }
is_older() { dpkg --compare-versions "$1" lt "$2"; }
