# scripts/deploy finds security settings wherever an overlay keeps them, and resizes a stopped cluster.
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
