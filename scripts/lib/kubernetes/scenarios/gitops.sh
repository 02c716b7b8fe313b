# With the gitops component, the autoscaler owns the replicas, and only a changed setting restarts the pods.
# shellcheck shell=sh
sync() {
  kubectl apply --server-side --field-manager gitops --kustomize k8s/overlays/minimal
}

add_components minimal gitops
sync
await_members 3
disable_scale_down
kubectl scale statefulset "$SET" --replicas 4
await_members 4
start_load

before=$(generations minimal)
sync
expect "the list of generations after a second sync" "$(generations minimal)" "$before"

sed -i 's/LOG_LEVEL: warn/LOG_LEVEL: info/' k8s/overlays/production/kustomization.yaml
sync
await_rollout
for n in 0 1 2 3; do
  expect "the log level of pod $n" "$(kubectl exec "$SET-$n" -- printenv LOG_LEVEL)" info
done
expect "the number of replicas" "$(replicas)" 4
check_load
expect_no_restarts
