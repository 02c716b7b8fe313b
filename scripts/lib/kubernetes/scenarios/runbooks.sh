# The hardened overlay of release 1.5 loses nothing when it is upgraded, inspected, and gets a new volume and token.
# shellcheck shell=sh
use_release 1.5
export DEPLOYED_IMAGE=scheduled-db:release-1.5
install_protected_overlay
start_load

documented operating.md 'Replace the pods'
DEPLOYED_IMAGE=registry.example.com/scheduled-db:$(project_version)
expect "the list of images" \
  "$(kubectl get statefulset,deployment --output 'jsonpath={..containers[*].image}')" "$DEPLOYED_IMAGE $DEPLOYED_IMAGE"
expect_failure 'DEPLOY_ALLOW_REMOVING=TLS_CA_FILE,TLS_CERT_FILE' scripts/deploy apply secure "$DEPLOYED_IMAGE"
expect_nothing_lost

documented operating.md 'set-context'
documented customizing.md 'kubectl diff'
documented operating.md 'kubectl edit hpa'
documented operating.md 'kubectl get all'
await 120 "the pods' metrics" kubectl top pods --selector app=scheduled-db
documented operating.md 'kubectl describe pod'
documented operating.md 'nslookup'
documented operating.md 'kubectl get storageclass'

members=$(peer_ids)
export POD="$SET-1"
documented volumes.md 'delete pvc'
await_members 3
[ "$(peer_ids)" != "$members" ] || fail "the node didn't get a new volume"
fill_volumes

old_token=$(kubectl exec "$SET-0" -- printenv CLUSTER_TOKEN)
documented security.md 'Accept a new token'
documented security.md 'Swap the tokens'
documented security.md 'Reject the old token'
for pod in "$SET-0" "$SET-1" "$SET-2" "deployment/$SET-backup"; do
  expect "the number of old tokens in $pod" "$(kubectl exec "$pod" -- env | grep -c "$old_token")" 0
done
kubectl exec "deployment/$SET-backup" -- sh /scripts/backups.sh now
check_load
expect_nothing_lost
expect_no_restarts
