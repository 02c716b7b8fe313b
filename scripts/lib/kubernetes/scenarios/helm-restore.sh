# Under an arbitrary UID, a release rejects unusable backups, and keeps its data and keys in a restore and a recovery.
# shellcheck shell=sh
uid=1000650000

restore() {
  scripts/deploy restore "$SET" "$NAMESPACE" "$@"
}

# Sets key $2 of the ConfigMap or Secret $1 to $3.
set_data() {
  kubectl patch "$1" --patch "{\"data\": {\"$2\": \"$3\"}}"
}

# The security context is the one that OpenShift would assign.
cat >values.yaml <<EOF
autoscaling: {maxReplicas: 3}
podSecurityContext: {runAsUser: $uid, runAsGroup: 0, fsGroup: $uid}
backups: {enabled: true, archiveDays: 7, serviceAccount: {create: true}}
serviceAccount: {name: nodes}
files:
  EGRESS_CA_FILE: {configMapName: kube-root-ca.crt, key: ca.crt}
EOF
install_protected_chart --values values.yaml
expect "the node's UID" "$(kubectl exec "$SET-0" -- id -u)" $uid
expect_signed_call kept
pods=$(node_uids)
start_load
documented backups.md 'backup --output -'
BACKUP=$(echo backup-*.db)
export BACKUP
restore archive --check
documented backups.md 'backups.sh now'
in_pod jobs create lost --in 24h
check_load

expect_failure 'the answer is ""' restore "$BACKUP"
head -c 8192 "$BACKUP" >truncated.db
expect_failure 'exit code 65' restore truncated.db
set_data "configmap/$SET-config" SLOT_GAP 5s
expect_failure SLOT_GAP restore "$BACKUP"
set_data "configmap/$SET-config" SLOT_GAP 10s
expect "the list of pods after the rejected restores" "$(node_uids)" "$pods"
expect_nothing_lost

# Running nodes would react to the other key.
kubectl scale statefulset "$SET" --replicas 0
key=$(field secret/scheduled-db-files '.data.secrets\.key')
set_data secret/scheduled-db-files secrets.key "$(openssl rand -hex 32 | base64 -w 0)"
expect_failure SECRETS_KEY_FILE restore "$BACKUP"
set_data secret/scheduled-db-files secrets.key "$key"
kubectl delete pvc "data-$SET-0"
confirm_next
documented backups.md 'BACKUP" --ran-until now'
expect_restored 3
fill_volumes
documented backups.md 'deliveries resume'
expect_nothing_lost
expect_signed_call restored

export SURVIVOR="$SET-1"
kubectl delete pvc "data-$SET-0" "data-$SET-2" --wait=false
kubectl delete pod "$SET-0" "$SET-2"
documented helm.md 'maintenance=true'
documented backups.md 'scheduled-db recover'
documented helm.md 'maintenance=false'
await_members 3
expect "the status of the job from before the loss" "$(status_of /jobs/restored)" 200
expect_nothing_lost
expect "the autoscaler's policy after maintenance" "$(field "hpa/$SET-hpa" .spec.behavior.scaleUp.selectPolicy)" Max
