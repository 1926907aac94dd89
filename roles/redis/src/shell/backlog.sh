#!/bin/sh
# usage: backlog COUNT
# Checks that the kernel allows a listen backlog of COUNT. Passes if the limit cannot be read.
[ "$(cat /proc/sys/net/core/somaxconn 2>/dev/null || echo "$1")" -ge "$1" ]
