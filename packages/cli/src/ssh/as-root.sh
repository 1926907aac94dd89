#!/bin/sh
# Runs $script as root. The caller sets $sudo, $script and $password. They travel only through pipes and shell builtins, so
# they appear in no process list. If $script is empty, the caller sends the output of `feed` itself once it has read
# "rolecall-ready", and can then keep talking to the script.
# shellcheck disable=SC2154,SC2016

rolecall_as_root() {
  abort() {
    printf 'rolecall: %s\n' "$*" >&2
    exit 1
  }
  # Skips the password if sudo did not read it, so that it can never run as a command.
  shell='while read -r line; do [ "$line" != rolecall-script ] || exec sh; done'
  feed() { printf '%s\nrolecall-script\n%s\n' "$1" "$script"; }
  run() {
    secret=$1
    shift
    if [ -z "$script" ]; then
      echo rolecall-ready
      exec "$@" sh -c "$shell" <&3 3<&-
    fi
    feed "$secret" | "$@" sh -c "$shell" 3<&-
  }

  echo rolecall-connected
  if [ "$(id -u)" = 0 ]; then
    run '' env
    return
  fi
  command -v "$sudo" >/dev/null || sudo=sudo
  command -v "$sudo" >/dev/null || abort "sudo is not installed; install it, or connect as root"
  if refusal=$(LC_ALL=C "$sudo" -n sh -c : 2>&1); then
    run '' "$sudo" -n
    return
  fi
  if [ -n "$password" ]; then
    # Try the password alone first. Otherwise sudo would take the script's lines for more attempts, and lock the account.
    if refusal=$(printf '%s\n' "$password" | LC_ALL=C "$sudo" -S -p '' sh -c : 2>&1); then
      run "$password" "$sudo" -S -p ''
      return
    fi
  fi
  case $refusal in
    *'incorrect password'* | *'Sorry, try again'* | *'Authentication failed'*) abort "wrong sudo password for $(id -un)" ;;
    *'password is required'* | *'authentication is required'*)
      abort "sudo needs a password for $(id -un); add --ask-sudo-password or --sudo-password-file"
      ;;
    *'must have a tty'*) abort "sudo requires a terminal; add 'Defaults:$(id -un) !requiretty' to sudoers, or connect as root" ;;
    *) abort "sudo refused $(id -un): $(printf '%s\n' "$refusal" | tail -n 1)" ;;
  esac
} </dev/null

{
  rolecall_as_root
  exit
} 3<&0
