#!/bin/sh
# usage: password-characters FILE
# FILE has tab-separated lines of NAME, CATEGORY, PASSWORD and a period. Exits 1 if a password contains a character that
# the files of Redis or Sentinel cannot store.
awk -F '\t' -v quote="'" '
function refuse(character, place) {
  printf "the secret %s contains %s, which is not allowed in %s: use only letters, digits and symbols such as - _ . + = %%\n", name, character, place > "/dev/stderr"
  bad = 1
  exit 1
}
{
  name = $1
  value = substr($0, length($1) + length($2) + 3)
  if (value !~ /\t\.$/) refuse("a line break", "a Redis ACL file")
  value = substr(value, 1, length(value) - 2)
  if (value ~ /[[:space:]]/) refuse("whitespace", "a Redis ACL file")
  # Sentinel rewrites its file constantly, and writes the password unquoted.
  if ($2 == "own" && index(value, "\"")) refuse("a double quote (\")", "the Sentinel configuration")
  if ($2 == "own" && index(value, quote)) refuse("a single quote (" quote ")", "the Sentinel configuration")
  if ($2 == "own" && index(value, "\\")) refuse("a backslash (\\)", "the Sentinel configuration")
}
END { exit bad }' "$1"
