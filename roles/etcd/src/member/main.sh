#!/bin/sh
# usage: etcd-member TASK
# Every task is idempotent.
#   may-start MODE           checks that etcd can start without take-part
#   take-part found          prepares the first start of the first member
#   take-part join           adds this host to the cluster
#   take-part replace        also removes its old member, if the data is gone or unusable
#   take-part rejoin         also removes its old member, if it does not respond
#   take-part take-over      adopts the data of another installation of etcd
#   take-part restore FILE   creates a single-member cluster from a snapshot
#   settled, settle          checks that the member votes and cannot bootstrap again; gets it into that state
#   rejoin                   runs take-part rejoin, start, settle and label, for manual use
#   take-out NAME PEER [working]   removes another member
#   retire                   stops a removed member and moves its data aside
#   follows, step-down       checks that another member is the leader; transfers leadership
#   stream                   writes a current, verified snapshot to standard output
#   snapshot                 takes a local copy now
#   identify, position, count    describe the data for a manifest
#   is-labeled, label        checks that the data names this member; writes that label
#   owns-files, own-files    checks that the data belongs to the user etcd; changes its owner
#   compare FILE             checks that every member matches the restored snapshot
#   defragment               run by a timer
#   is-member, assist-start, record-rejection    run around each start of etcd
case "${1:-}" in
  may-start) may_start "${2:-join}" ;;
  take-part) ensure_membership "${2:-}" "${3:-}" ;;
  settled) is_config_final ;;
  settle) is_config_final || finalize_config ;;
  rejoin) rejoin ;;
  take-out) remove_member "$2" "$3" "${4:-}" ;;
  retire) set_data_aside ;;
  follows) ! is_leader ;;
  step-down) step_down ;;
  stream) stream_snapshot "$BACKUP_DESTINATION" ;;
  identify) identify ;;
  position) position ;;
  count) count_keys ;;
  is-labeled) is_labeled ;;
  label) label ;;
  owns-files) owns_files ;;
  own-files) own_files ;;
  compare) compare "$2" ;;
  snapshot) exec /usr/local/sbin/rolecall-copies-etcd take etcd-snapshot ;;
  defragment) defragment ;;
  defragment-now) defragment_now ;;
  is-member) is_member ;;
  assist-start) assist_start ;;
  record-rejection) record_rejection ;;
  *) die "usage: etcd-member rejoin|snapshot|defragment|step-down. The end of $0 lists all tasks." ;;
esac
