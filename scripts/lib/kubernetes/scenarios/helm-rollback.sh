# Release 1.5 upgrades under load, and the steps of the manual roll it back, both during and after the rollout.
# shellcheck shell=sh
export PREVIOUS_TAG=release-1.5

# Prints the image tags of the nodes, in the order of their pods.
tags() {
  kubectl get pods --selector app=scheduled-db --output 'jsonpath={.items[*].spec.containers[0].image}' |
    sed 's/scheduled-db://g'
}

old=$PREVIOUS_TAG new=$(project_version)
use_release 1.5
CHART=previous/k8s/helm/scheduled-db install_protected_chart --set "image.tag=$old,autoscaling.maxReplicas=3"
start_load

# The partition stops the rollout before the last pod.
kubectl patch statefulset "$SET" --patch '{"spec":{"updateStrategy":{"rollingUpdate":{"partition":1}}}}'
documented helm.md '--set image.tag='
await_members 3
expect "the list of tags during the rollout" "$(tags)" "$old $new $new"
in_pod cluster lead "$SET-2"
documented helm.md '"OnDelete"'
export POD="$SET-2"
documented helm.md 'cluster lead'
documented volumes.md 'delete pvc'
fill_volumes
export POD="$SET-1"
documented helm.md 'cluster lead'
documented volumes.md 'delete pvc'
fill_volumes
documented helm.md '"RollingUpdate"'
await_members 3
expect "the list of tags after the first rollback" "$(tags)" "$old $old $old"
expect_nothing_lost
expect_no_restarts

members=$(peer_ids)
in_pod jobs create kept --in 24h
documented backups.md 'backup --output -'
BACKUP=$(echo backup-*.db)
export BACKUP
documented helm.md '--set image.tag='
in_pod jobs create lost --in 24h
check_load
expect "the list of tags after the upgrade" "$(tags)" "$new $new $new"
expect "the list of members" "$(peer_ids)" "$members"
expect_no_restarts

documented helm.md 'maintenance=true'
confirm_next
documented helm.md 'PREVIOUS_TAG'
documented helm.md 'maintenance=false'
await_members 3
expect "the list of tags after the second rollback" "$(tags)" "$old $old $old"
expect "the status of the job from before the backup" "$(status_of /jobs/kept)" 200
expect "the status of the job from after the backup" "$(status_of /jobs/lost)" 404
in_pod deliveries resume
expect_nothing_lost
in_pod jobs create new --in 0s
await 60 "the new job" prints completed job_status new
expect_no_restarts
