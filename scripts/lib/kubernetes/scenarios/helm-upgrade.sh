# An installation of chart 1.5 upgrades in place under load, to the image of the new chart's version.
# shellcheck shell=sh

# Fails unless the chart rejects the values $2 with a message that contains $1.
expect_rejected() {
  helm upgrade prod k8s/helm/scheduled-db --reset-then-reuse-values --dry-run=server --set "$2" 2>&1 | grep -F "$1" ||
    fail "the chart accepted $2"
}

use_release 1.5
helm install prod previous/k8s/helm/scheduled-db --set image.tag=release-1.5,backups.enabled=true
await_members 3
disable_scale_up
members=$(peer_ids)
start_load

# --reuse-values hides the new chart's values.yaml.
helm upgrade prod k8s/helm/scheduled-db --reuse-values --dry-run=server | grep '"runAsUser":65534' ||
  fail "with --reuse-values, the pods would lose their user"
expect_rejected 'set image.tag=release-1.5' maintenance=true,image.tag=
documented helm.md '--set image.tag='
check_load
expect "the image" "$(field "pod/$SET-0" '.spec.containers[0].image')" "scheduled-db:$(project_version)"
expect "the list of members" "$(peer_ids)" "$members"
expect_no_restarts
kubectl exec "deployment/$SET-backup" -- sh /scripts/backups.sh now
expect_rejected 'must stay true' autoscaling.enabled=false
expect_rejected 'must stay "prod"' environment=other
expect_rejected 'the current number of pods' maintenance=true,replicas=2
