# The cluster scales to five nodes and back under load. With four, it gets larger volumes and the gitops component.
# shellcheck shell=sh
install_protected_overlay
disable_scale_down
start_load
documented operating.md '--replicas=5'
await_members 5
fill_volumes
kubectl scale statefulset "$SET" --replicas 4
await_members 4
pods=$(node_uids)

documented operating.md 'replica-guard.yaml'
documented operating.md 'overlays/production-gitops' >/dev/null
documented operating.md 'release-replicas'
kubectl delete --filename k8s/replica-guard.yaml

documented volumes.md 'scripts/deploy resize'
documented volumes.md 'scripts/deploy resize'
expect "the list of sizes" "$(volume_sizes)" "5Gi 5Gi 5Gi 5Gi 5Gi 5Gi"
expect_failure "can't shrink" scripts/deploy resize "$SET" "$NAMESPACE" 5G
expect_failure 'Set 5Gi in the overlay' scripts/deploy apply "$OVERLAY"
grep -A 2 -e '- target:' k8s/volumes.md | sed -i '/^patches:/r /dev/stdin' "k8s/overlays/$OVERLAY/kustomization.yaml"
kubectl apply --kustomize k8s/overlays/production-gitops
scripts/deploy apply production-gitops
documented volumes.md 'scripts/deploy apply'
expect "the number of replicas" "$(replicas)" 4
expect "the list of pods" "$(node_uids)" "$pods"

kubectl scale statefulset "$SET" --replicas 3
await_members 3
check_load
expect_nothing_lost
expect_no_restarts
