# Sourced by scripts/deploy: reads and changes the installed StatefulSet $set in $namespace.
# shellcheck shell=sh disable=SC2154 # scripts/deploy sets the variables

STOPPED_REPLICAS=scheduled-db/stopped-replicas

kube() {
  kubectl --namespace "$namespace" "$@"
}

# Prints the StatefulSet's field $1, or nothing if either doesn't exist.
installed() {
  kube get statefulset "$set" --ignore-not-found --output "jsonpath={$1}"
}

# Prints the names of the nodes' volume claims, including those of stopped pods.
claims() {
  all_claims=$(kube get pvc --output name) || return
  echo "$all_claims" | sed -n "s|.*/\(data-$set-[0-9]*\)\$|\1|p"
}

# Fails if the nodes are stopped, or in maintenance, whose pods have no probes.
runs_nodes() {
  [ "$(installed .spec.replicas)" != 0 ] && [ -n "$(installed '.spec.template.spec.containers[*].readinessProbe')" ]
}

# Prints DEPLOY_TIMEOUT in seconds.
timeout_seconds() {
  echo "$timeout" | sed 's/[hms]/ &\
/g' | awk '{ total += $1 * ($2 == "h" ? 3600 : $2 == "m" ? 60 : 1) } END { print total }'
}

await_rollout() {
  kube rollout status --timeout "$timeout" "statefulset/$set" ||
    fail "$set isn't ready (DEPLOY_TIMEOUT is $timeout), but its rollout continues; check the logs of its pods"
}

# Prints the number of replicas that the StatefulSet needs to adopt the pods that `delete --cascade=orphan` has left.
count_orphans() {
  pods=$(kube get pods --selector app=scheduled-db --output \
    'go-template={{range .items}}{{if not .metadata.deletionTimestamp}}{{.metadata.name}}{{"\n"}}{{end}}{{end}}') || return
  highest=$(echo "$pods" | sed -n "s/^$set-\([0-9]*\)\$/\1/p" | sort -n | tail -n 1)
  echo $((${highest:--1} + 1))
}

# Makes Kubernetes keep the replicas when a manifest no longer has that field.
release_replicas() {
  # A server-side apply removes a field unless another manager owns it, too. Adding that manager with
  # `kubectl apply --server-side` would also give it all the fields of earlier client-side applies.
  kube patch statefulset "$set" --type json --patch '[{"op": "add", "path": "/metadata/managedFields/-", "value": {
    "manager": "scheduled-db-replicas", "operation": "Apply", "apiVersion": "apps/v1",
    "fieldsType": "FieldsV1", "fieldsV1": {"f:spec": {"f:replicas": {}}}}}]' >/dev/null
  # A client-side apply removes the fields that the previous manifest had.
  if previous=$(kube apply view-last-applied statefulset "$set" 2>/dev/null); then
    printf '%s\n' "$previous" | sed '/^  replicas:/d' | kube apply set-last-applied --filename - >/dev/null
  fi
}

# Scales to zero, and records the number of replicas, which Kubernetes doesn't keep.
stop() {
  running=$(installed .spec.replicas)
  [ -n "$running" ] || fail "the namespace $namespace has no StatefulSet $set"
  if [ "$running" -gt 0 ]; then
    kube patch statefulset "$set" --patch "{\"metadata\":{\"annotations\":{\"$STOPPED_REPLICAS\":\"$running\"}}}" >/dev/null
    kube scale statefulset "$set" --current-replicas "$running" --replicas 0
  fi
  await_stopped
  count=$(stopped_replicas)
  [ "$count" -eq 0 ] ||
    echo "To start the nodes, deploy the overlay, or run: kubectl --namespace $namespace scale statefulset $set --replicas $count"
}

await_stopped() {
  pods=$(kube get pod --output name)
  for pod in $(echo "$pods" | grep -x "pod/$set-[0-9]*"); do
    kube wait "$pod" --for delete --timeout 10m >/dev/null || fail "$pod hasn't stopped; check its machine"
  done
}

stopped_replicas() {
  count=$(installed ".metadata.annotations.$STOPPED_REPLICAS") || return
  echo "${count:-0}"
}

# Ends a stop. The apply has already started the nodes, unless the overlay has no number of replicas.
resume() {
  count=$(stopped_replicas)
  [ "$count" -gt 0 ] || return 0
  running=$(installed .spec.replicas)
  [ "$running" -gt 0 ] || kube scale statefulset "$set" --replicas "$count"
  kube annotate statefulset "$set" "$STOPPED_REPLICAS-" >/dev/null
}
