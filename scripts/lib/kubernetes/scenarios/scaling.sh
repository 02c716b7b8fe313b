# The cluster scales from three nodes to five and back under load, and keeps five while its volumes are enlarged.
# shellcheck shell=sh
scripts/deploy apply production "$NAMESPACE" "registry.example.com/scheduled-db:$(project_version)"
disable_scale_down
start_load
documented operating.md '--replicas=5'
await_members 5
members=$(peer_ids)

documented operating.md 'kubectl patch pvc'
sed -i 's/storage: 1Gi/storage: 5Gi/' k8s/base/app/statefulset.yaml
documented operating.md '--cascade=orphan'
expect "the size of new volumes" "$(field "statefulset/$SET" '.spec.volumeClaimTemplates[0]..storage')" 5Gi
expect "the number of replicas" "$(replicas)" 5
expect "the list of members" "$(peer_ids)" "$members"

started=$(date +%s)
kubectl scale statefulset "$SET" --replicas 3
await_members 3
result "scaled from five nodes to three in $(($(date +%s) - started)) s"
check_load
expect_no_restarts
