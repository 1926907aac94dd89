#!/bin/sh
# usage: answer < REQUEST
#
# Responds to HAProxy's agent check with whether this host accepts requests for a front end.
#
# The request is one line: the front end and this host's port in it. drain.sh drains a front end by creating a file that
# holds the expiry time. A reboot also ends the drain, because it clears /run. The directory `heard` records the last
# response to each load balancer, and when it was first sent.
#
# "ready" also clears any state that an operator set on the load balancer. It is therefore sent for one minute only,
# followed by "up", which leaves that state alone.
folder=/run/rolecall-backend
max_state_files=500

read -r frontend port || exit 0
case "$frontend" in '' | .* | *[!A-Za-z0-9_.-]*) exit 0 ;; esac
case "$port" in '' | ??????* | *[!0-9]*) exit 0 ;; esac

now=$(date +%s)
state=ready
if read -r expires_at 2>/dev/null <"$folder/drained/$frontend" && [ "$expires_at" -gt "$now" ]; then state=drain; fi

state_file=$folder/heard/$frontend,$port,$REMOTE_ADDR
read -r previous_state since 2>/dev/null <"$state_file"
if [ "$previous_state" != "$state" ] || [ -z "$since" ]; then since=$now; fi
if [ "$state" = ready ] && [ "$((now - since))" -gt 60 ]; then echo up; else echo "$state"; fi

set -- "$folder"/heard/*
if [ -e "$state_file" ] || [ $# -lt "$max_state_files" ]; then echo "$state $since" >"$state_file"; fi
