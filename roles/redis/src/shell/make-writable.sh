#!/bin/sh
# usage: make-writable DIR USER GROUP
# Gives DIR to the user and the group, and lets the user write there.
chown "$2:$3" "$1" && chmod u+rwx "$1"
