# The chart gets larger volumes, upgrades and rolls back under load, and keeps its four replicas, keys and TLS.
# shellcheck shell=sh
upgrade() {
  helm upgrade prod k8s/helm/scheduled-db --reset-then-reuse-values "$@"
}

has_backup() {
  kubectl logs "deployment/$SET-backup" | grep 'Stored and verified'
}

install_protected_chart --set backups.enabled=true
disable_scale_down
kubectl scale statefulset "$SET" --replicas 4
await_members 4
fill_volumes
await 120 "the first backup" has_backup
start_load
pods=$(node_uids)

expect_failure 'ADMIN_KEY_FILE,AUTH,CLUSTER_TOKEN,' helm upgrade prod k8s/helm/scheduled-db --set settings.LOG_LEVEL=info
expect_failure 'allowRemoving={TLS_CA_FILE,TLS_CERT_FILE}' upgrade --set certificatesSecretName=
expect_failure 'allowRemoving={AUTH}' upgrade --set settings.AUTH=off
upgrade --set 'settings.AUTH=optional,allowRemoving={AUTH}' --dry-run=server >/dev/null
expect_failure 'split the cluster' upgrade --set secretName=
expect_failure 'must be 1Gi' upgrade --set storage.size=5Gi
upgrade --set storage.size=1024Mi --dry-run=server >/dev/null

kubectl delete statefulset "$SET" --cascade=orphan
expect_failure "would stop $SET-1, $SET-2, $SET-3" upgrade --set storage.size=5Gi
export REPLICAS=4
documented helm.md 'helm get manifest'
documented helm.md 'storage.size=5Gi'
await_rollout
expect "the list of sizes" "$(volume_sizes)" "5Gi 5Gi 5Gi 5Gi 5Gi"
expect "the list of pods" "$(node_uids)" "$pods"

documented helm.md 'settings.LOG_LEVEL=info'
expect "the log level" "$(kubectl exec "$SET-0" -- printenv LOG_LEVEL)" info
documented helm.md 'previous settings'
expect "the log level" "$(kubectl exec "$SET-0" -- printenv LOG_LEVEL)" warn
expect "the number of replicas" "$(replicas)" 4
check_load
expect_nothing_lost
expect_no_restarts

helm uninstall prod
expect "the number of volume claims" "$(kubectl get pvc --output name | wc -l)" 5
