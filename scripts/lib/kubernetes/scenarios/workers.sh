# The worker Deployment scales with its backlog, and the Job example reports the real outcome of a Job.
# shellcheck shell=sh

# Prints the field $2 of the newest execution of job $1.
last_execution() {
  api "/jobs/$1/executions" | json "it['executions'][0]['$2']"
}

count_reports() {
  api "/jobs?queue=reports&status=$1" | json 'len(it["jobs"])'
}

# Runs the shell block of example $1 in its directory.
run_example() {
  # shellcheck disable=SC2016 # the backticks are Markdown
  (cd "examples/$1" && as_user "$(sed -n '/^```sh/,/^```/{/^```/!p;}' README.md)")
}

deploy production
run_example kubernetes-job
await 120 "the Job to complete" prints completed last_execution cleanup outcome
api /jobs/cleanup/executions | grep 'Cleaning up' || fail "the result lacks the Job's output"
sed -i 's/echo Cleaning up/exit 3/' examples/kubernetes-job/template.yaml
kubectl apply --kustomize examples/kubernetes-job
in_pod jobs create broken --in 0s --queue kubernetes --handler cleanup --set retry.max_attempts=1
await 120 "the Job to fail" prints failed last_execution broken outcome
api /jobs/broken/executions | grep BackoffLimitExceeded || fail "the result lacks the Job's reason"
kubectl delete --kustomize examples/kubernetes-job

run_example kubernetes-workers
await 120 "the first report" prints 1 count_reports completed
sed -i 's/run: .*/run: sleep 600/' examples/kubernetes-workers/commands.yaml
kubectl apply --kustomize examples/kubernetes-workers
kubectl rollout status deployment/report-worker --timeout 5m
seq 25 | sed 's/.*/{"delay":"0s","queue":"reports","handler":"report"}/' |
  api /jobs/batch --fail --header 'Content-Type: application/x-ndjson' --data-binary @- >/dev/null
started=$(date +%s)
await 180 "three workers" prints 3 field deployment/report-worker .status.readyReplicas
result "25 executions got three workers after $(($(date +%s) - started)) s"
await 120 "the workers to take all executions" prints 25 prometheus 'max(scheduled_db_queue_leased{queue="reports"})'
