#!/bin/sh
# usage: elasticsearch-member TASK
# Every task is idempotent.
#   may-start                           checks that the server may start
#   take-part found|join|replace|adopt  allows its first start
#   resume CLUSTER_ID                   allows its first start on a reinstalled host
#   label-data, data-labelled           copies member-of to the data directory; checks the copy
#   own-data DIRECTORY…, data-owned     gives the data and these to the server's account; checks its owner
#   has-data, is-member, rejoin         used by the start guard
#   give-up, given-up                   lets the next start discard the data; checks that this is done or not needed
#   settled, settle                     checks that the node is in its cluster; waits for that and for all copies
#   answers, await-answer               the same for a cluster that has no master yet
#   started, started-or-exited          checks that the server responds; also accepts that it has exited
#   drain NODES, undrain                prepares to stop this node once NODES nodes have all copies; undoes that
#   lapse                               undoes a drain if the node did not return in time
#   returned                            undoes a drain once this node has rejoined
#   look, joined                        prints the node's view of the cluster; checks that it is in a cluster
#   whole NODES [moved], wait-whole     checks that NODES nodes have all copies, with progress; waits for that
#   lost NODE URL                       checks that a node has left the cluster and does not respond
#   empty NODE, emptied NODE [NODES]    moves its shards to the other nodes; checks that they are complete there
#   admit NODE, admitted NODE           allows shards on the node again; checks that they are allowed
#   retire NODE                         keeps a removed node from returning
#   reinstate, reinstated               undoes retire for this node; checks that there is nothing to undo
#   indexed, index                      checks that every index exists; creates the missing ones
#   keystore-made, make-keystore        checks the keystore; creates or upgrades it
#   copy-config, config-copied FROM     copies the files of a server that is taken over; checks that this is done
#   hand-over UNIT NODES, handed-over   drains and stops that server; checks that this is done
#   set-quorum, quorum-set              updates minimum_master_nodes; checks it
#   reindex INDEX [blocked]             replaces an index with a copy in the current format
#   launch PROGRAM…                     starts the server
# shellcheck disable=SC2015,SC2086,SC2154 # See client.sh.

# The tasks that coordinate the nodes are in this host program. Starting the server never depends on it.
cluster_program=/usr/local/lib/rolecall/elasticsearch-cluster

task=${1:-}
[ $# -eq 0 ] || shift
case "$task" in
  may-start) may_start || die "$name must not start, because $data has no cluster data" ;;
  take-part) case "${1:-}" in found | join | replace | adopt) take_part "$1" ;; *) die "usage: take-part found|join|replace|adopt" ;; esac ;;
  label-data) label_data ;;
  data-labelled) data_labelled ;;
  own-data) own_data "$@" ;;
  data-owned) data_owned ;;
  has-data) has_data ;;
  give-up) touch "$consent" ;;
  given-up) is_given_up || answers 2>/dev/null ;;
  is-member) is_member ;;
  started) answers || die "$name is not responding. Its last error: $(last_error)" ;;
  started-or-exited) answers || ! systemctl is-active --quiet elasticsearch ;;
  keystore-made) keystore_made ;;
  make-keystore) make_keystore ;;
  copy-config) copy_config "${1:?which directory}" ;;
  config-copied) config_copied "${1:?which directory}" ;;
  hand-over) hand_over "${1:?which unit}" "${2:?how many nodes}" ;;
  handed-over) handed_over "${1:?which unit}" ;;
  launch) launch "$@" ;;
  answers | look) "$task" ;;
  resume | rejoin | lost | admitted) "$task" "${1:?$task needs an argument}" ${2:+"$2"} ;;
  reindex)
    exec 9<"$config"
    flock -n 9 || die "another reindex is running on this node"
    exec "$cluster_program" reindex "$@"
    ;;
  joined | whole | wait-whole | settled | settle | await-answer | drain | undrain | lapse | returned | empty | emptied | \
    admit | retire | reinstate | reinstated | index | indexed | set-quorum | quorum-set)
    exec "$cluster_program" "$task" "$@"
    ;;
  *) die "usage: elasticsearch-member TASK. The comments in $0 list the tasks" ;;
esac
