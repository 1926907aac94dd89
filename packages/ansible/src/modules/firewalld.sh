#!/bin/sh
# usage: firewalld check|change add|remove SETTING OPTION...
# SETTING is, for example, port=80/tcp. The options are passed to firewall-cmd.
task=$1 action=$2 setting=$3
shift 3
if [ "$task" = check ]; then
  # A notice precedes the answer if only other zones than the default one are active.
  answer=$(firewall-cmd "$@" "--query-$setting" | tail -n 1)
  case $action:$answer in add:yes | remove:no) exit 0 ;; *) exit 1 ;; esac
fi
exec firewall-cmd "$@" "--$action-$setting"
