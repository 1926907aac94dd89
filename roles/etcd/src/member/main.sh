# shellcheck shell=sh
# usage: etcd-member TASK    Every task is safe to repeat.
#   may-start WAY            whether etcd can start without take-part
#   take-part found          prepares the first start of the first member
#   take-part join           adds this host to the cluster
#   take-part replace        also removes its old member, if the data is gone or unusable
#   take-part rejoin         also removes its old member, if it does not answer
#   take-part take-over      adopts the data of another installation of etcd
#   take-part restore FILE   founds a cluster of one from a snapshot
#   settled, settle          whether the member votes and cannot found a cluster again; makes it so
#   rejoin                   take-part rejoin, start and settle, for use by hand
#   take-out NAME PEER [working]   removes another member
#   retire                   stops a removed member and moves its data aside
#   follows, step-down       whether another member leads; hands the leadership over
#   keep FILE                saves a current, verified snapshot
#   compare FILE             checks that every member holds what the restored snapshot does
#   snapshot, defragment     run by timers
#   is-member, assist-start, record-rejection    run around each start of etcd
case "${1:-}" in
  may-start) may_start "${2:-join}" ;;
  take-part) take_part "${2:-}" "${3:-}" ;;
  settled) settled ;;
  settle) settled || settle ;;
  rejoin) rejoin ;;
  take-out) take_out "$2" "$3" "${4:-}" ;;
  retire) set_data_aside ;;
  follows) ! leads ;;
  step-down) step_down ;;
  keep) keep "$2" ;;
  compare) compare "$2" ;;
  snapshot) snapshot ;;
  defragment) defragment ;;
  defragment-now) defragment_now ;;
  is-member) is_member ;;
  assist-start) assist_start ;;
  record-rejection) record_rejection ;;
  *) die "usage: etcd-member rejoin|snapshot|defragment|step-down. The end of $0 lists all tasks." ;;
esac
