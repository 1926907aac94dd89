#!/bin/sh
# usage: inspect SETTINGS FAMILY_SETTINGS LOGINS LOGIN_ACCOUNTS ARG...
# Runs existing-settings.sh and then logins.sh, which receives the remaining arguments. Each comes as two files, because
# an argument of a query has at most 4096 characters.
existing_settings=$1$2 logins=$3$4
shift 4
sh -c "$existing_settings" existing-settings && echo -- && exec sh -c "$logins" logins "$@"
