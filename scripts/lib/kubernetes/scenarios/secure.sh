# One command installs the secure overlay, and no mistaken deployment changes its keys, image or namespace.
# shellcheck shell=sh
image=registry.example.com/scheduled-db:$(project_version)
protections=ADMIN_KEY_FILE,AUTH,CLUSTER_TOKEN,SECRETS_KEY_FILE,SIGNING_KEY_FILE

kubectl create secret generic "$SECRET" --from-literal=api-key=your-secret-key
documented README.md 'make docker-build'
disable_scale_up
expect_secure_installation
documented README.md 'keys create shop'
documented security.md '.data.ADMIN_KEY'
kubectl get secret grafana-admin
keys=$(field "secret/$SECRET" .data) pods=$(node_uids)

expect_failure "DEPLOY_ALLOW_REMOVING=$protections" make k8s-deploy "IMAGE=$image"
expect_failure "$protections" env DEPLOY_ALLOW_REMOVING=AUTH scripts/deploy apply minimal "$image"
expect_failure "runs $image" make k8s-deploy OVERLAY=secure
mkdir k8s/overlays/outdated
echo "{resources: [../secure], images: [{name: scheduled-db, newName: ${image%:*}, newTag: old}]}" \
  >k8s/overlays/outdated/kustomization.yaml
expect_failure "runs $image" scripts/deploy apply outdated
expect_failure 'new, empty cluster' scripts/deploy apply secure default "$image"
mkdir k8s/overlays/moved
echo '{resources: [../secure], namespace: default}' >k8s/overlays/moved/kustomization.yaml
expect_failure "isn't installed in the overlay's namespace" scripts/deploy apply moved "$image"
add_components secure api-keys-transition
expect_failure 'DEPLOY_ALLOW_REMOVING=AUTH' scripts/deploy apply secure "$image"
remove_component secure api-keys-transition
kubectl delete statefulset "$SET" --cascade=orphan
expect_failure "$protections" scripts/deploy apply minimal "$image"
scripts/deploy apply secure "$image"
expect "the Secret" "$(field "secret/$SECRET" .data)" "$keys"
expect "the list of pods" "$(node_uids)" "$pods"
kubectl delete secret "$SECRET"
expect_failure 'split the cluster' scripts/deploy apply secure "$image"

# The volumes remain protected without a StatefulSet. A valid api-key becomes the administrator's key.
make delete OVERLAY=secure
expect_failure "$protections" scripts/deploy apply minimal
export POD="$SET-0"
await 180 "the nodes to stop" prints '' node_uids
expect_failure 'a command of the manual failed' documented volumes.md 'delete pvc'
kubectl get pvc "data-$POD"
key=$(openssl rand -base64 24)
kubectl create secret generic "$SECRET" "--from-literal=api-key=$key"
add_components secure no-monitoring
deploy secure
expect_secure_installation
expect "the administrator's key" "$SCHEDULED_DB_KEY" "$key"

kubectl scale statefulset "$SET" --replicas 0
await 180 "the nodes to stop" prints '' node_uids
DEPLOY_ALLOW_REMOVING=$protections scripts/deploy apply minimal
await_service
expect "the status without a key" "$(SCHEDULED_DB_KEY='' status_of /jobs)" 200
expect_failure 'api-keys-transition' scripts/deploy apply secure
