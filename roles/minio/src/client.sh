#!/bin/sh
# Queries the local server. This is the first part of the program that member-program.ts assembles.
set -eu
client=/opt/mc/current/mc

# Close descriptor 9, so that leftover child processes do not hold the heal lock.
mc() { "$client" --config-dir /etc/minio/mc --no-color "$@" 9>&-; }
# Without a timeout, 'mc ready' polls until it succeeds.
ready() { timeout 5 "$client" --config-dir /etc/minio/mc --no-color ready "$@" here >/dev/null 2>&1; }

# Prints a line for each server (state, address, uptime), drive (state, address, healing flag) and healing progress.
states() {
  mc --json admin info here | tr '{' '\n' | sed -n \
    -e 's/.*"state":"\([^"]*\)","endpoint":"\([^"]*\)".*"uptime":\([0-9]*\).*/server \1 \2 \3/p;t' \
    -e 's/.*"state":"\([^"]*\)","endpoint":"\([^"]*\)".*/server \1 \2 0/p;t' \
    -e 's/.*"endpoint":"\([^"]*\)".*"healing":true.*"state":"\([^"]*\)".*/drive \2 \1 healing/p;t' \
    -e 's/.*"endpoint":"\([^"]*\)".*"state":"\([^"]*\)".*/drive \2 \1/p;t' \
    -e 's/.*"heal_id":.*"endpoint":"\([^"]*\)".*"objects_total_count":\([0-9]*\).*"items_healed":\([0-9]*\),.*/part \3 \1 \2/p'
}
