# When the chart is rendered without cluster access, neither scaling nor enabling autoscaling replaces a pod.
# shellcheck shell=sh

# Applies the chart with the values $1 as Argo CD does: the earlier sync wave must succeed first.
sync_chart() {
  helm template prod k8s/helm/scheduled-db --namespace "$NAMESPACE" --values protected.yaml --set "$1" >rendered.yaml &&
    kubectl apply --filename rendered.yaml --selector scheduled-db/guard &&
    kubectl apply --filename rendered.yaml
}

create_credentials
sync_chart autoscaling.enabled=false,replicas=2
await_members 2
pods=$(pod_uids "$SET-0" "$SET-1")
sync_chart autoscaling.enabled=false,replicas=3
await_rollout
await_members 3
expect "the list of the first two pods" "$(pod_uids "$SET-0" "$SET-1")" "$pods"

seed_data
fill_volumes
start_load
generation=$(field "statefulset/$SET" .metadata.generation)
sync_chart autoscaling.enabled=true 2>&1 | grep 'field is immutable' || fail "the guard didn't stop the sync"
! kubectl apply --filename rendered.yaml --dry-run=server || fail "the guard didn't fail the dry run"
documented helm.md 'autoscaling-guard'
sync_chart autoscaling.enabled=true,autoscaling.maxReplicas=3
expect "the autoscaler's minimum" "$(field "hpa/$SET-hpa" .spec.minReplicas)" 3
# Any change to the replicas or to the pod template, however brief, would have raised it.
expect "the StatefulSet's generation" "$(field "statefulset/$SET" .metadata.generation)" "$generation"
await_members 3
check_load
expect_nothing_lost
