# Under an arbitrary UID, the chart's nodes sign calls with a stored secret, also after a restore and after a recovery.
# shellcheck shell=sh
uid=1000650000
documented security.md 'create secret generic scheduled-db-files'
# The security context is the one that OpenShift would assign.
helm install prod k8s/helm/scheduled-db --values - <<EOF
autoscaling: {maxReplicas: 3}
podSecurityContext: {runAsUser: $uid, runAsGroup: 0, fsGroup: $uid}
backups: {enabled: true, serviceAccount: {create: true}}
serviceAccount: {name: nodes}
files:
  SECRETS_KEY_FILE: {secretName: scheduled-db-files, key: secrets.key}
  SIGNING_KEY_FILE: {secretName: scheduled-db-files, key: signing.pem}
  EGRESS_CA_FILE: {configMapName: kube-root-ca.crt, key: ca.crt}
EOF
await_members 3
expect "the node's UID" "$(kubectl exec "$SET-0" -- id -u)" $uid
store_signing_secret
expect_signed_call kept
documented backups.md 'backups.sh now'
in_pod jobs create lost --in 24h

documented helm.md 'maintenance=true'
documented helm.md 'scheduled-db restore - <'
documented helm.md 'maintenance=false'
await_members 3
expect "the status of the job from before the backup" "$(status_of /jobs/kept)" 200
expect "the status of the job from after the backup" "$(status_of /jobs/lost)" 404
expect_signed_call restored

kubectl delete pvc "data-$SET-0" "data-$SET-2" --wait=false
kubectl delete pod "$SET-0" "$SET-2"
documented helm.md 'maintenance=true'
documented helm.md 'scheduled-db recover'
documented helm.md 'maintenance=false'
await_members 3
expect "the status of the job from before the loss" "$(status_of /jobs/restored)" 200
expect_signed_call recovered
expect "the autoscaler's policy after maintenance" "$(field "hpa/$SET-hpa" .spec.behavior.scaleUp.selectPolicy)" Max
