#!/bin/sh
# usage: find-data DECLARED DRIVE...
# Prints an object, or an account or policy that is not among the space-separated DECLARED, such as "users/app".
set -eu
declared=$1
shift
for drive; do
  [ -e "$drive" ] || continue
  find -H "$drive" -path "$drive/.minio.sys" -prune -o -name xl.meta -printf '%h\n' -quit
  iam=$drive/.minio.sys/config/iam
  for path in "$iam"/users/* "$iam"/groups/* "$iam"/policies/* "$iam"/service-accounts/*; do
    case " $declared " in *" ${path#"$iam"/} "*) continue ;; esac
    [ -e "$path" ] || continue
    printf '%s\n' "$path"
    break
  done
done
