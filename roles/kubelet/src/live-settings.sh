#!/bin/sh
# usage: live-settings [PATH yes|no|maybe]…    The second word specifies whether KubeletConfiguration has that path.
# For a feature gate, it is the declared value instead.
# Prints whether the running kubelet uses each of these settings, for `liveSettings`. It silently ignores unknown names,
# and prefers its flags and later files. The values are only available from /configz, which a node may not read.
set -eu
export LC_ALL=C
directory=/etc/kubernetes/kubelet.conf.d
process=$(systemctl show --property=MainPID --value kubelet)
if [ "$process" = 0 ]; then
  echo 'kubelet is not running' >&2
  exit 1
fi
# Prints each value of a flag, which follows "=" or is the next argument.
flag_values() { tr '\0' '\n' <"/proc/$process/cmdline" | sed -n "s/^--$1=//p; /^--$1\$/ { n; p; }"; }
if [ "$(flag_values config-dir | sed -n 's|/*$||; $p')" != "$directory" ]; then
  echo "kubelet runs without --config-dir=$directory, so it ignores the site's settings. See systemctl cat kubelet" >&2
  exit 1
fi
# The program contains the JSON name of every field that it can decode.
fields=$(grep -aoE 'json:"[A-Za-z0-9]+' "/proc/$process/exe")
# Most flags have the name of their setting. Feature gates are merged instead of replaced.
flags=$(tr '\0' '\n' <"/proc/$process/cmdline" | sed -n 's/^--\([^=]*\).*/\1/p' | sed -E '
  /^feature-gates$/d
  s/^reserved-cpus$/reservedSystemCPUs/
  s/^pod-max-pids$/podPidsLimit/
  s/^pod-manifest-path$/staticPodPath/
  s/^registry-qps$/registryPullQPS/
  s/^event-qps$/eventRecordQPS/
  s/^image-gc-.*-threshold$/&Percent/
  s/^anonymous-auth$/authentication.anonymous.enabled/
  s/^authentication-token-webhook$/authentication.webhook.enabled/
  s/^authentication-token-webhook-/authentication.webhook./
  s/^client-ca-file$/authentication.x509.clientCAFile/
  s/^authorization-webhook-/authorization.webhook./
  s/^(authorization|logging)-/\1./
  s/^log-flush-frequency$/logging.flushFrequency/
  s/^v$/logging.verbosity/
  s/-//g')

# kubelet also reads subdirectories.
later_file_with() {
  find "$directory/" -name '*.conf' ! -type d | sort | sed '0,/50-rolecall.conf$/d' | xargs -rd '\n' grep -lE "^[^#]*\\b$1\"?:" | tail -n 1
}

# usage: feature_gate NAME DECLARED    Prints its effective value.
feature_gate() {
  flag_values feature-gates | tr , '\n' | tr -d ' ' |
    awk -F = -v name="$1" -v value="$2" '$1 == name { value = ($2 ~ /^[1tT]/) ? "true" : "false" } END { print value }'
}

while [ $# -gt 0 ]; do
  setting=$1 is_field=$2
  shift 2
  case $is_field in
    true | false)
      printf '%s\t%s\n' "$setting" "$(feature_gate "${setting#*.}" "$is_field")"
      continue
      ;;
  esac
  top=${setting%%.*}
  file=$(later_file_with "$top")
  if [ "$is_field" = no ] || ! echo "$fields" | grep -qixF "json:\"${setting##*.}"; then
    printf '%s\tignored\ta name that this version of kubelet knows\n' "$setting"
  elif echo "$flags" | grep -qixF -e "$setting" -e "$top"; then
    printf '%s\toverridden\n' "$setting"
  elif [ -n "$file" ]; then
    printf '%s\toverridden\tyou to remove it from %s and restart kubelet\n' "$setting" "$file"
  elif [ "$is_field" = yes ]; then
    # Without this line, the setting is reported as unchecked.
    printf '%s\tused\n' "$setting"
  fi
done
