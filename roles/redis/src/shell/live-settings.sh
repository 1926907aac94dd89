#!/bin/sh
# usage: live-settings NAME=VALUE…
# Prints each name and its value in the running server. If that is another spelling of VALUE, prints VALUE.
# shellcheck disable=SC2154
set -euf
names=
for setting in "$@"; do
  names="$names ${setting%%[ =]*}"
done
# shellcheck disable=SC2086
reply=$(ask_installed server config get $names)

unsynced=0
[ ! -e "/var/lib/$engine-unsynced" ] || unsynced=1

printf '%s\n' "$reply" | DECLARED=$(printf '%s\n' "$@") awk -v OFS='\t' -v unsynced="$unsynced" '
  function canonical_word(word,   power) {
    if (word !~ /^[0-9]+(\.[0-9]+)?[kmg]?b?$/) return word
    power = match(word, /[kmg]/) ? index("kmg", substr(word, RSTART, 1)) : 0
    return sprintf("%f", word * (word ~ /b$/ ? 1024 : 1000) ^ power)
  }
  # Lists the known flags that the value contains, in a fixed order.
  function canonical_flags(value, known,   flags, count, i, result) {
    count = split(known, flags, " ")
    for (i = 1; i <= count; i++) if (index(value, flags[i])) result = result flags[i]
    return result
  }
  function canonical(name, value,   words, count, i, result) {
    if (name == "notify-keyspace-events") {
      sub(/A/, "g$lshzxetd", value)
      result = canonical_flags(value, "g $ l s h z x e t d K E m")
      # Next to A, the server does not report these flags.
      return index(result, "g$lshzxetd") ? result : result canonical_flags(value, "n o c")
    }
    value = tolower(value)
    gsub(/["\047]/, "", value)
    if (name ~ /^shutdown-on-/) return canonical_flags(value, "save nosave now force safe failover")
    if (name == "oom-score-adj") sub(/relative/, "yes", value)
    count = split(value, words, " ")
    for (i = 1; i <= count; i++) result = result " " canonical_word(words[i])
    return result
  }

  NR % 2 {
    name = $0
    live[name] = ""
    next
  }
  { live[name] = $0 }
  name == "client-output-buffer-limit" {
    sub(/slave/, "replica")
    for (i = 1; i < NF; i += 4) live[name " " $i] = $(i + 1) " " $(i + 2) " " $(i + 3)
  }
  END {
    count = split(ENVIRON["DECLARED"], settings, "\n")
    for (i = 1; i <= count; i++) {
      name = substr(settings[i], 1, index(settings[i], "=") - 1)
      declared = substr(settings[i], length(name) + 2)
      if (!(name in live)) continue
      if (canonical(name, declared) == canonical(name, live[name])) print name, declared
      else if (unsynced && name ~ /^(replica|slave)-priority$/) print name, live[name], "the first sync of this replica"
      else print name, live[name]
    }
  }'
