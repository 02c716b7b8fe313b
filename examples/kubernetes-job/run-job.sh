#!/bin/sh
# Runs a Kubernetes Job from the CronJob named $1, and succeeds only if the Job completes. For `scheduled-db work`.
set -eu

template=$1
# All attempts of an execution use one name, so a retry after a crash finds the Job instead of starting another.
job=$(printf %.50s "$template")-$(printf %s "$SCHEDULED_EXECUTION_ID" | sha256sum | cut -c 1-12)

# Prints the Job's name and its true conditions, or nothing if there is no such Job.
state() {
  # With --request-timeout, kubectl would ignore the pod's service account.
  timeout 30 kubectl get job "$job" --ignore-not-found \
    --output 'jsonpath={.metadata.name}{range .status.conditions[?(@.status=="True")]} {.type}:{.reason}{end}'
}

# Prints the end of the pods' output and the message $2, and exits with $1.
finish() {
  kubectl logs --selector "job-name=$job" --all-containers --tail 20 || true
  echo "Job $job $2"
  exit "$1"
}

# The worker sends SIGTERM if the execution is cancelled or times out.
trap 'kubectl delete job "$job" --ignore-not-found --wait=false; exit 1' TERM

current=$(state)
case $current in
  *' Failed:'*)
    kubectl delete job "$job" --cascade=foreground
    current=
    ;;
esac
[ -n "$current" ] || kubectl create job "$job" --from "cronjob/$template"

while true; do
  # An unreachable API server says nothing about the Job, so keep waiting.
  if current=$(state); then
    case $current in
      '') finish 1 "was deleted before it finished" ;;
      *' Complete:'*) finish 0 completed ;;
      *' Failed:'*) finish 1 "failed: ${current##* Failed:}" ;;
    esac
  fi
  sleep "${POLL_SECONDS:-5}"
done
