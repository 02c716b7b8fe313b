# Sourced by run-scenario: the steps and assertions that the scenarios share.
# shellcheck shell=sh

# The StatefulSet that the functions work on.
SET=prod-scheduled-db
SCHEME=http

# Adds a line to the summary that scripts/k8s-test prints.
result() {
  echo "result: $*"
}

# Fails unless $2, which $1 describes, equals $3.
expect() {
  [ "$2" = "$3" ] || fail "$1 is \"$2\", but should be \"$3\""
}

# Fails unless the command $2... fails with a message that contains $1.
expect_failure() {
  message=$1
  shift
  ! ("$@") >failure.log 2>&1 || fail "this command should have failed: $*"
  sed 's/^/expected: /' failure.log
  grep -qF -e "$message" failure.log || fail "$* should have reported \"$message\""
}

# Fails unless the command $2... succeeds, and prints a line that matches the regular expression $1.
expect_output() {
  pattern=$1
  shift
  ("$@") >output.log 2>&1 || fail "this command failed: $*: $(cat output.log)"
  cat output.log
  grep -q -e "$pattern" output.log || fail "$* should have printed \"$pattern\""
}

# Succeeds if the command $2... prints $1. For use with await.
prints() {
  expected=$1
  shift
  [ "$("$@")" = "$expected" ]
}

# Prints the Python expression $1, in which `it` is the JSON on standard input.
json() {
  python3 -c "import json, sys; it = json.load(sys.stdin); print($1)"
}

# Prints the field $2 of object $1, as in: field pod/name .status.phase
field() {
  kubectl get "$1" --output "jsonpath={$2}"
}

# Starts a command that is stopped when the scenario ends.
in_background() {
  "$@" &
  echo $! >>"$SCRATCH/pids"
}

stop_background_processes() {
  [ ! -e "$SCRATCH/pids" ] || xargs kill <"$SCRATCH/pids" 2>/dev/null
}

deploy() {
  scripts/deploy apply "$1" "$NAMESPACE" "scheduled-db:$(project_version)"
  await_service
}

# kube-proxy adds a pod to the Service a moment after the rollout has reported it as ready.
await_service() {
  await 60 "the Service" api /health/ready --fail
}

# Copies the manifests and scripts of release $1 to ./previous. scripts/k8s-test has loaded scheduled-db:release-$1.
use_release() {
  mkdir previous
  cp -r "$RELEASES/$1/k8s" "$RELEASES/$1/scripts" previous
}

pod_uids() {
  kubectl get pods "$@" --output 'jsonpath={..metadata.uid}'
}

# Appends the components $2... to overlay $1, as the manual describes.
add_components() {
  overlay=$1
  shift
  printf '  - ../../components/%s\n' "$@" >>"k8s/overlays/$overlay/kustomization.yaml"
}

remove_component() {
  sed -i "\\|components/$2\$|d" "k8s/overlays/$1/kustomization.yaml"
}

replicas() {
  field "statefulset/$SET" .spec.replicas
}

# Keeps the autoscaler from removing the nodes that a scenario adds. No manifest has this field, so it survives an apply.
disable_scale_down() {
  kubectl patch hpa "$SET-hpa" --patch '{"spec":{"behavior":{"scaleDown":{"selectPolicy":"Disabled"}}}}'
}

# Keeps the CPU usage of starting nodes from adding a member.
disable_scale_up() {
  kubectl patch hpa "$SET-hpa" --patch '{"spec":{"behavior":{"scaleUp":{"selectPolicy":"Disabled"}}}}'
}

api_url() {
  echo "$SCHEME://$SET-api.$NAMESPACE.svc:8080"
}

# Calls path $1 of the API through its Service. Further arguments are options of curl.
api() {
  path=$1
  shift
  curl --silent --show-error --max-time 60 ${SCHEDULED_DB_KEY:+--oauth2-bearer "$SCHEDULED_DB_KEY"} \
    --connect-to "::$(field "service/$SET-api" .spec.clusterIP):" "$@" "$(api_url)$path"
}

# Prints the HTTP status of the request that `api` makes with the same arguments.
status_of() {
  api "$@" --output /dev/null --write-out '%{http_code}'
}

# Prints the result of the PromQL query $1, which must have one series.
prometheus() {
  curl --silent --max-time 10 --data-urlencode "query=$1" \
    "http://$(field "service/${SET%%-*}-prometheus" .spec.clusterIP):9090/api/v1/query" |
    json 'it["data"]["result"][0]["value"][1]'
}

# Prints the Raft peer IDs of the members. A node that has lost its volume gets a new one.
peer_ids() {
  api /debug/cluster | json '*sorted(server["peer_id"] for server in it["servers"])'
}

# Changes if a node's pod is replaced.
node_uids() {
  pod_uids --selector app=scheduled-db
}

# Prints the requested sizes of the nodes' claims, and then the size for new claims.
volume_sizes() {
  kubectl get pvc,statefulset --selector app=scheduled-db --output 'jsonpath={..requests.storage}'
}

has_members() {
  [ "$(field "statefulset/$SET" '.status.replicas} {.status.readyReplicas')" = "$1 $1" ] &&
    [ "$(peer_ids | wc -w)" = "$1" ]
}

await_members() {
  await 300 "$1 ready members" has_members "$1"
}

await_rollout() {
  kubectl rollout status "statefulset/$SET" --timeout 10m
}

# Runs the command line in the first pod.
in_pod() {
  kubectl exec -i "$SET-0" -- scheduled-db "$@"
}

# Fails unless $1 members have the job `kept` but not the job `lost`, and deliveries are paused.
expect_restored() {
  await_members "$1"
  expect "the status of the job from before the backup" "$(status_of /jobs/kept)" 200
  expect "the status of the job from after the backup" "$(status_of /jobs/lost)" 404
  api /metrics | grep '^scheduled_db_deliveries_paused 1' || fail "deliveries aren't paused"
}

expect_no_restarts() {
  restarts=$(kubectl get pods --selector app=scheduled-db --output 'jsonpath={..restartCount}' | tr -d '0 ')
  [ -z "$restarts" ] || fail "a node's container was restarted"
}

# Fails if applying overlay $1 again would change an object, or does.
expect_unchanged_by_apply() {
  kubectl diff --kustomize "k8s/overlays/$1" || fail "a second apply would change $1"
  before=$(generations "$1")
  kubectl apply --kustomize "k8s/overlays/$1"
  expect "the list of generations after a second apply" "$(generations "$1")" "$before"
}

generations() {
  kubectl get --kustomize "k8s/overlays/$1" --output 'jsonpath={.items[*].metadata.generation}'
}
