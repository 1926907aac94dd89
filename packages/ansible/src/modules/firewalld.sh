#!/bin/sh
# usage: firewalld check|change add|remove SETTING OPTION...
# SETTING is, for example, port=80/tcp. The options are passed to firewall-cmd.
task=$1 action=$2 setting=$3
shift 3
if [ "$task" = check ]; then
  answer=$(firewall-cmd "$@" "--query-$setting")
  case $action:$answer in add:yes | remove:no) exit 0 ;; *) exit 1 ;; esac
fi
exec firewall-cmd "$@" "--$action-$setting"
