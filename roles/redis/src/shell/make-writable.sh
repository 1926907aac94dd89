#!/bin/sh
# usage: make-writable DIR NAME
# Gives DIR to the user NAME and that user's group, and lets the user write there.
chown "$2:" "$1" && chmod u+rwx "$1"
