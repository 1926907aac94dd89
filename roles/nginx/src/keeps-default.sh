#!/bin/sh
# usage: keeps-default PORT...
# Fails if a new site would take the requests of a server in nginx.conf that is in use.
conf=/etc/nginx/nginx.conf
[ -e $conf ] && grep -E '^[^#]*\blisten\s' $conf | grep -qv default_server || exit 0
rpm_shipped $conf || exit 1
case " $* " in *' 80 '*) ;; *) exit 0 ;; esac
# The shipped server is used by adding files, without editing nginx.conf.
{
  find /etc/nginx/default.d -name '*.conf'
  find /usr/share/nginx/html/ -xtype f | while read -r path; do
    rpm_shipped "$(realpath "$path")" || {
      echo "$path"
      break
    }
  done
} 2>/dev/null | sed 's/^/The server in nginx.conf uses /' | grep . && exit 1
exit 0
