#!/bin/sh
# usage: run-job KUBECONFIG NAMESPACE NAME SERIES
#
# Runs a Job and waits for it to finish. Pod logs go to stdout, and everything else to stderr. The manifest is passed in
# $MANIFEST because other users can read arguments. A running Job is waited for, and a failed one is recreated.
set -eu
kube() { kubectl --kubeconfig="$kubeconfig" --namespace="$namespace" --request-timeout=30s "$@"; }
kubeconfig=$1 namespace=$2 name=$3 series=$4
pods="--selector=batch.kubernetes.io/job-name=$name"

# Prints `Complete` or `Failed` with the reason. Prints nothing while the Job is running.
job_result() {
  kube get job "$name" --ignore-not-found \
    --output='jsonpath={range .status.conditions[?(@.status=="True")]}{.type} {.reason}: {.message}{"\n"}{end}' |
    grep -E '^(Complete|Failed) ' || :
}

# Streams the logs of each pod that has started.
follow_logs() {
  for pod in $(kube get pods "$pods" --output='jsonpath={range .items[?(@.status.phase!="Pending")]}{.metadata.name} {end}'); do
    case $followed in *" $pod "*) continue ;; esac
    followed="$followed$pod "
    kube logs --request-timeout=0 --follow --all-containers "$pod" || :
  done
}

# Prints why pods are waiting, whenever the reason changes.
report_waiting_pods() {
  reason=$(kube get pods "$pods" --output='jsonpath={range .items[*].status.containerStatuses[*].state.waiting}{.reason} {.message}{"\n"}{end}')
  case $reason in '' | "$last_reason" | ContainerCreating* | PodInitializing*) return ;; esac
  last_reason=$reason
  echo "$last_reason" >&2
}

case $(job_result) in Failed*) kube delete job "$name" --cascade=foreground >&2 ;; esac
printf '%s' "$MANIFEST" | kube apply --server-side --field-manager=rolecall --filename=- >&2
followed=' ' last_reason=''
while :; do
  # Keep polling through an API server restart. The command's deadline bounds this loop.
  result=$(job_result) || result=''
  follow_logs || :
  case $result in
    Complete*) break ;;
    Failed*)
      echo "the Job $namespace/$name failed: ${result#Failed }" >&2
      exit 1
      ;;
  esac
  report_waiting_pods || :
  sleep 1
done
# Delete the finished Jobs of earlier versions.
for job in $(kube get jobs --selector="rolecall/job=$series" --output='jsonpath={range .items[?(@.status.conditions)]}{.metadata.name} {end}'); do
  [ "$job" = "$name" ] || kube delete job "$job" >&2
done
