# scripts/deploy and the chart reject harmful changes, and accept intended ones. No pod starts.
# shellcheck shell=sh
SET=scheduled-db

# Writes an overlay without pods, with the image tag $1 and the JSON patch operation $2.
write_overlay() {
  cat >k8s/overlays/team/kustomization.yaml <<EOF
resources: [../../base/app]
namespace: $NAMESPACE
replicas: [{name: scheduled-db, count: 0}]
images: [{name: scheduled-db, newName: registry.example.com/jobs, newTag: "$1"}]
patches:
  - target: {kind: StatefulSet}
    patch: '- ${2:-"{op: test, path: /kind, value: StatefulSet}"}'
EOF
}

mkdir k8s/overlays/team
kubectl create secret generic settings --from-literal=CLUSTER_TOKEN=0123456789
write_overlay 1 '{op: add, path: /spec/template/spec/containers/0/envFrom/-, value: {secretRef: {name: settings}}}'
echo '  METRICS_AUTH: required' >>k8s/base/app/configmap.yaml
make k8s-deploy OVERLAY=team NAMESPACE=
# An apply keeps a variable that was added manually, so it must not be reported.
kubectl set env "statefulset/$SET" TLS_CERT_FILE=/tls.crt

write_overlay 2
sed -i /METRICS_AUTH/d k8s/base/app/configmap.yaml
expect_failure 'DEPLOY_ALLOW_REMOVING=CLUSTER_TOKEN,METRICS_AUTH' scripts/deploy apply team
DEPLOY_ALLOW_REMOVING=CLUSTER_TOKEN,METRICS_AUTH make k8s-deploy OVERLAY=team NAMESPACE=
expect "the image" "$(field "statefulset/$SET" ..image)" registry.example.com/jobs:2

make k8s-deploy OVERLAY=team TAG=3
expect_failure 'runs registry.example.com/jobs:3' make k8s-deploy OVERLAY=team

write_overlay 3 '{op: replace, path: /spec/volumeClaimTemplates/0/spec/resources/requests/storage, value: 1.5Gi}'
expect_failure "resize $SET $NAMESPACE 1.5Gi" scripts/deploy apply team
scripts/deploy resize "$SET" "$NAMESPACE" 1.5Gi
scripts/deploy apply team
expect "the list of sizes" "$(volume_sizes)" 1536Mi
expect "the number of replicas" "$(replicas)" 0

# An overlay that lacks the archive and the bucket keeps them, with their settings, until it is told otherwise.
backup_settings() {
  field "deployment/$SET-backup" \
    '..env[?(@.name=="BACKUP_ARCHIVE_DAYS")].value},{..env[?(@.name=="BACKUP_DESTINATION")].value},{..secretRef.name'
}

kubectl create quota no-backups --hard pods=0,persistentvolumeclaims=1
printf 'components:\n  - ../../components/backups\n' >>k8s/overlays/team/kustomization.yaml
add_components team backups-archive backups-s3
scripts/deploy apply team
kubectl set env "deployment/$SET-backup" --containers backup BACKUP_ARCHIVE_DAYS=30
remove_component team backups-archive
remove_component team backups-s3
expect_output 'Keeping the bucket' scripts/deploy apply team
expect "the backup's settings" "$(backup_settings)" 30,,scheduled-db-backups
expect "the list of claims" "$(kubectl get pvc --output name)" ''
DEPLOY_ALLOW_REMOVING=BACKUP_DESTINATION scripts/deploy apply team
expect "the backup's settings" "$(backup_settings)" 30,/backups,
DEPLOY_ALLOW_REMOVING=BACKUP_ARCHIVE_DAYS scripts/deploy apply team
expect "the backup's settings" "$(backup_settings)" ,/backups,
kubectl delete "deployment/$SET-backup" "pvc/$SET-backup" quota/no-backups

# The quota lets the remaining cases have replicas without pods.
kubectl create quota no-pods --hard pods=0,persistentvolumeclaims=1
kubectl create --filename - <<EOF
{"apiVersion": "v1", "kind": "PersistentVolumeClaim", "metadata": {"name": "data-prod-scheduled-db-1"},
  "spec": {"storageClassName": "none", "accessModes": ["ReadWriteOnce"], "resources": {"requests": {"storage": "1Gi"}}}}
EOF
SET=prod-scheduled-db chart=k8s/helm/scheduled-db image=registry.example.com/jobs:1

apply_without_pods() {
  expect_failure 'its rollout continues' env DEPLOY_TIMEOUT=1s scripts/deploy apply minimal "$image"
}

upgrade() {
  helm upgrade prod $chart --reset-then-reuse-values --set "$@"
}

apply_without_pods
expect_failure "runs $image" make k8s-deploy OVERLAY=minimal TAG=2
kubectl scale statefulset "$SET" --replicas 5
add_components minimal certificates
expect_failure "scripts/deploy stop $SET" scripts/deploy apply minimal "$image"
documented operating.md 'deploy stop'
documented operating.md 'deploy stop'
apply_without_pods
expect "the number of replicas after a stop" "$(replicas)" 5
add_components minimal gitops
documented operating.md 'deploy stop'
apply_without_pods
expect "the number of autoscaled replicas after a stop" "$(replicas)" 5
make delete OVERLAY=minimal >deleted.txt
grep "5 replicas of $image" deleted.txt
expect_failure 'allowRemoving={TLS_CA_FILE,TLS_CERT_FILE}' helm install prod $chart

helm install prod $chart --values $chart/values-secure.yaml \
  --set 'secretName=own,backups.secretName=s3,allowRemoving={TLS_CA_FILE,TLS_CERT_FILE}'
expect_failure 'the Helm release prod' scripts/deploy delete minimal
expect_failure 'the Helm release prod' scripts/deploy apply minimal
expect_failure "fullnameOverride=$SET" upgrade fullnameOverride=other
helm upgrade prod $chart --set apiKeys=true,secretName=own --dry-run=server | grep 'turns off networkPolicy backups.enabled'
upgrade backups.secretName=,backups.archiveDays=0 --dry-run=server | grep 'turns off backups.secretName backups.archiveDays'
kubectl scale statefulset "$SET" --replicas 3
expect_failure "can't communicate" upgrade certificatesSecretName=certificates
documented operating.md 'deploy stop'
upgrade certificatesSecretName=certificates
helm rollback prod
helm uninstall prod
expect_failure 'allowRemoving={ADMIN_KEY_FILE,AUTH,CLUSTER_TOKEN}' helm install prod $chart
expect_failure 'REMOVING=ADMIN_KEY_FILE,AUTH,CLUSTER_TOKEN' scripts/deploy apply minimal "$NAMESPACE"
kubectl patch quota no-pods --patch '{"spec":{"hard":{"persistentvolumeclaims":0}}}'
kubectl delete pvc "data-$SET-1"
helm install prod $chart --dry-run=server >/dev/null
helm install prod $chart --set fullnameOverride=jobs
expect_failure fullnameOverride=jobs helm upgrade prod $chart --set image.tag=v2

# A parent chart can add a cluster, but can't rename one.
mkdir -p parent/charts
cp -r $chart parent/charts
printf 'apiVersion: v2\nname: parent\nversion: 1.0.0\ndependencies:\n' >parent/Chart.yaml
for alias in first second; do
  echo "  - {name: scheduled-db, version: '*', alias: $alias}" >>parent/Chart.yaml
  echo "$alias: {fullnameOverride: $alias}" >>parent/values.yaml
  helm upgrade --install parent ./parent
done
expect_failure fullnameOverride=second helm upgrade parent ./parent --set second.fullnameOverride=third

# Repeating a step of the manual loses no key.
documented security.md 'create secret generic scheduled-db-files'
keys=$(cksum secrets.key signing.pem)
expect_failure 'already exists' documented security.md 'create secret generic scheduled-db-files'
expect "the keys' checksum" "$(cksum secrets.key signing.pem)" "$keys"

sed -i 's/kubectl rollout/: &/' k8s/security.md
documented security.md 'create secret generic scheduled-db-secrets'
documented security.md 'Accept a new token'
swapped=$(field "secret/$SECRET" '.data.CLUSTER_TOKEN_ALSO} {.data.CLUSTER_TOKEN')
documented security.md 'Swap the tokens'
documented security.md 'Swap the tokens'
expect "the pair of tokens" "$(field "secret/$SECRET" '.data.CLUSTER_TOKEN} {.data.CLUSTER_TOKEN_ALSO')" "$swapped"
documented security.md 'Reject the old token'
expect "the list of keys" "$(field "secret/$SECRET" .data | json '*sorted(it)')" 'ADMIN_KEY CLUSTER_TOKEN'
