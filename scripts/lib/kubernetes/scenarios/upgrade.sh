# No documented way to upgrade a scaled-up installation of release 1.0 lowers its number of replicas.
# shellcheck shell=sh

# Prints each number of replicas that the StatefulSet gets.
watch_replicas() {
  exec kubectl get "statefulset/$SET" --watch --output 'jsonpath={.spec.replicas}{"\n"}' >replicas.log
}

use_release 1.0
previous/scripts/deploy apply production "$NAMESPACE" scheduled-db:release-1.0
kubectl patch hpa "$SET-hpa" --patch '{"spec":{"maxReplicas":4}}'
disable_scale_down
kubectl scale statefulset "$SET" --replicas 4
await_members 4
members=$(peer_ids)
in_background watch_replicas
start_load

documented operating.md 'replica-guard.yaml'
# The guard applies to all namespaces, and other scenarios may be running.
kubectl patch validatingadmissionpolicybinding scheduled-db-replicas --type merge --patch \
  "{\"spec\":{\"matchResources\":{\"namespaceSelector\":{\"matchLabels\":{\"kubernetes.io/metadata.name\":\"$NAMESPACE\"}}}}}"
is_rejected() {
  kubectl apply --dry-run=server "$@" 2>&1 | grep 'would lower the replicas'
}
await 30 "the guard to reject kubectl apply" is_rejected --kustomize k8s/overlays/production
documented operating.md 'overlays/production-gitops'
is_rejected --kustomize k8s/overlays/production-gitops || fail "the guard let the gitops component remove the replicas"
kubectl scale statefulset "$SET" --replicas 3 --dry-run=server
kubectl delete --filename k8s/replica-guard.yaml

documented operating.md 'Replace the pods'
documented operating.md 'release-replicas'
# With the gitops component, every `scripts/deploy apply` repeats this step.
documented operating.md 'release-replicas'
sed -i "/^components:/i images: [{name: scheduled-db, newName: registry.example.com/scheduled-db, newTag: $(project_version)}]" \
  k8s/overlays/production-gitops/kustomization.yaml
kubectl apply --kustomize k8s/overlays/production-gitops
await_rollout
check_load
expect "the lowest number of replicas" "$(sort -n replicas.log | head -n 1)" 4
expect "the list of members" "$(peer_ids)" "$members"
expect_no_restarts
