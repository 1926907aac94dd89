#!/bin/sh
# Prints the password when ssh prompts for it. Declines every other prompt, such as the one for an unknown host key.
case $1 in
  *[Pp]assword*) printf '%s\n' "$ROLECALL_SSH_PASSWORD" ;;
  *) exit 1 ;;
esac
