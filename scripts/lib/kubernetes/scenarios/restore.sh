# A backup restores a cluster, with the steps of k8s/backups.md.
# shellcheck shell=sh
deploy minimal
in_pod jobs create kept --in 24h
in_pod backup --output - >"$SCRATCH/backup.db"
in_pod jobs create lost --in 24h

cp -r k8s "$SCRATCH"
echo '  - ../../components/maintenance' >>"$SCRATCH/k8s/overlays/minimal/kustomization.yaml"
kubectl apply --kustomize "$SCRATCH/k8s/overlays/minimal"
await_rollout
for n in 0 1 2; do kubectl exec "$SET-$n" -- sh -c 'rm -rf /data/*'; done
in_pod restore - <"$SCRATCH/backup.db"
kubectl apply --kustomize k8s/overlays/minimal
kubectl delete pod --selector app=scheduled-db,environment=production
await_members 3
for expected in kept:200 lost:404; do
  job=${expected%:*}
  expect "the status of $job" "$(curl -s -o /dev/null -w '%{http_code}' "$(api_url)/jobs/$job")" "${expected#*:}"
done
