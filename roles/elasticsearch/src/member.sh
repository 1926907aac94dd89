#!/bin/sh
# usage: elasticsearch-member TASK    Every task is safe to repeat.
#   may-start                           whether the server may start
#   take-part found|join|replace|adopt  allows its first start
#   has-data, is-member, rejoin         used by the start guard
#   give-up, given-up                   lets the next start discard the data; whether that is done or not needed
#   settled, settle                     whether the node is in its cluster; waits for that, and for all copies
#   answers, await-answer               the same for a cluster that has no master yet
#   drain NODES, undrain                prepares to stop this node once that many nodes have all copies; undoes that
#   lapse                               undoes it for a node that did not return in time
#   returned                            undoes it once this node has rejoined
#   look, joined                        what the node sees; whether it is in a cluster
#   whole NODES [moved], wait-whole     whether that many nodes have all copies, and the progress; waits for that
#   lost NODE URL                       whether a node has left the cluster and does not answer
#   empty NODE, emptied NODE [NODES]    moves its shards to the others; whether they are complete there
#   admit NODE, admitted NODE           allows shards on it again; whether they are allowed
#   retire NODE                         keeps a node that was taken out from returning
#   reinstate, reinstated               undoes that for this node; whether there is nothing to undo
#   indexed, index                      whether every index exists; creates the missing ones
#   keystore-made, make-keystore
# shellcheck disable=SC2015,SC2086,SC2154 # See client.sh.

exists() { ask --fail --head --max-time 4 "$here/$1" >/dev/null 2>&1; }
missing() {
  for file in "$indices"/*.json; do
    [ -e "$file" ] || continue
    index=$(basename "$file" .json)
    exists "$index" || echo "$index"
  done
}
index() {
  await joined 'found no master'
  for absent in $(missing); do
    answer=$(ask --max-time 60 -X PUT -H 'content-type: application/json' --data "@$indices/$absent.json" "$here/$absent") || :
    exists "$absent" || die "the index $absent cannot be created: $answer"
    echo "created $absent"
  done
  wait_whole 1
}

keystore_made() { [ "$(stat -c %G:%a "$keystore" 2>/dev/null)" = "$account:660" ]; }
# An existing keystore keeps its entries.
make_keystore() {
  if [ -s "$keystore" ]; then
    "$keystore_program" list </dev/null >/dev/null ||
      die "cannot read $keystore. Remove its password with $keystore_program passwd, or move the file away"
  else
    rm -f "$keystore"
    "$keystore_program" create
  fi
  [ -z "${PASSWORD:-}" ] || printf %s "$PASSWORD" | "$keystore_program" add --stdin --force bootstrap.password
  chmod 660 "$keystore"
  # The group comes last, because it marks the keystore as complete.
  chgrp "$account" "$keystore"
}

task=${1:-}
[ $# -eq 0 ] || shift
case "$task" in
  may-start) may_start || die "$name has no data of the cluster in $data, and is not allowed to start without" ;;
  take-part) case "${1:-}" in found | join | replace | adopt) take_part "$1" ;; *) die "usage: take-part found|join|replace|adopt" ;; esac ;;
  has-data) has_data ;;
  give-up) touch "$consent" ;;
  given-up) is_given_up || answers 2>/dev/null ;;
  is-member) is_member ;;
  settle) settled || settle; wait_whole 1 ;;
  await-answer) await answers 'did not answer' ;;
  undrain) release ;;
  whole) whole "${1:?how many nodes}" || { [ -z "${2:-}" ] || echo "moved $(progress)"; exit 1; } ;;
  wait-whole) release_and_wait "${1:?how many nodes}" ;;
  reinstated) ! is_retired ;;
  indexed) joined && [ -z "$(missing)" ] ;;
  keystore-made) keystore_made ;;
  make-keystore) make_keystore ;;
  settled | answers | lapse | returned | look | joined | reinstate | index) "$task" ;;
  drain | rejoin | lost | empty | emptied | admit | admitted | retire) "$task" "${1:?$task needs an argument}" ${2:+"$2"} ;;
  *) die "usage: elasticsearch-member TASK. The comments in $0 list the tasks" ;;
esac
