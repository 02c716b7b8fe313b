# The archive reaches S3 under load. The manual restores a point in time, a lost installation, and a lost majority.
# shellcheck shell=sh
start_s3
documented production.md 'create secret generic scheduled-db-backups'

install_protected_overlay backups-archive backups-s3
start_load
await 120 "the first upload" has_stored 0
documented backups.md 'backups.sh archives'
first=$(backups archives | cut -d ' ' -f 1)
in_pod jobs create kept --in 24h
UNTIL=$(date -u +%Y-%m-%dT%H:%M:%S.%3NZ)
export UNTIL ARCHIVE
in_pod jobs create lost --in 24h
started=$(date +%s)
await 120 "the upload of the last write" has_stored "$started"
result "a write reached S3 after $(($(date +%s) - started)) s"
check_load

# Four nodes, and a claim with old data but no pod. Three empty nodes could form a cluster.
disable_scale_down
kubectl scale statefulset "$SET" --replicas 5
await_members 5
kubectl scale statefulset "$SET" --replicas 4
await_members 4
stale=$(volumes | sed -n "s/ Bound data-$SET-4\$//p")/data/node.properties
touch "$stale"
settings=$(field "statefulset/$SET" .spec)

expect_output '^discarded jobs: [0-9]* in ' scripts/deploy restore "$SET" "$NAMESPACE" archive --until "$UNTIL" --check
# The closed pipe ends the first attempt while it deletes the data.
echo "$SET" | scripts/deploy restore "$SET" "$NAMESPACE" archive --until "$UNTIL" --ran-until now | sed '/^Deleted/q'
expect "the number of replicas after the interruption" "$(replicas)" 0
confirm_next
documented backups.md 'archive --until'
expect_restored 4
expect "the StatefulSet's spec" "$(field "statefulset/$SET" .spec)" "$settings"
[ ! -e "$stale" ] || fail "the claim without a pod still has its data"
documented backups.md 'deliveries resume'
expect_nothing_lost

# Only S3 and the Secrets survive.
await 180 "the upload of the restored cluster" has_stored "$(date +%s)"
ARCHIVE=$(backups archives | cut -d ' ' -f 1 | grep -vx "$first")
scripts/deploy delete "$OVERLAY" "$NAMESPACE" "$DEPLOYED_IMAGE"
kubectl delete pvc --all
empty_volumes
deploy "$OVERLAY"
disable_scale_up
fill_volumes
await 120 "the upload of the empty cluster" has_stored 0
expect_failure "$ARCHIVE from" scripts/deploy restore "$SET" "$NAMESPACE" archive
confirm_next
documented backups.md 'ARCHIVE'
expect_restored 3
documented backups.md 'deliveries resume'
expect_nothing_lost

export SURVIVOR="$SET-1"
kubectl delete pvc "data-$SET-0" "data-$SET-2" --wait=false
kubectl delete pod "$SET-0" "$SET-2"
add_components "$OVERLAY" maintenance
documented backups.md 'deploy stop'
documented backups.md 'scheduled-db recover'
remove_component "$OVERLAY" maintenance
documented backups.md 'deploy stop'
await_members 3
expect_nothing_lost
