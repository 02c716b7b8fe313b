# Scheduled backups reach an S3-compatible server under load, and the steps of the manual restore one.
# shellcheck shell=sh
export ACCESS_KEY_ID=access SECRET_ACCESS_KEY=secret
endpoint=http://$NODE_ADDRESS:8333

backups() {
  kubectl exec "deployment/$SET-backup" -- sh /scripts/backups.sh "$@"
}

count_backups() {
  backups list | wc -l
}

s3() {
  timeout 60 rclone --config /dev/null --s3-provider Other --s3-endpoint "$endpoint" --s3-access-key-id $ACCESS_KEY_ID \
    --s3-secret-access-key $SECRET_ACCESS_KEY "$@"
}

mkdir s3
cat >s3.json <<EOF
{"identities": [{"name": "backups", "actions": ["Admin", "Read", "Write", "List"],
  "credentials": [{"accessKey": "$ACCESS_KEY_ID", "secretKey": "$SECRET_ACCESS_KEY"}]}]}
EOF
in_background weed server -dir=s3 -ip="$NODE_ADDRESS" -master.telemetry=false -master.peers=none -volume.port=8334 \
  -master.volumeSizeLimitMB=16 -volume.max=32 -volume.minFreeSpace=0 -s3 -s3.config=s3.json >weed.log 2>&1
await 60 "the S3 server" s3 mkdir :s3:my-bucket
sed -i "s|https://s3.example.com|$endpoint|" k8s/backups.md
documented backups.md 'create secret generic scheduled-db-backups'

add_components production backups backups-s3
sed -i '/BACKUP_KEEP/s/"14"/"2"/' k8s/components/backups/deployment.yaml
scripts/deploy apply production "$NAMESPACE" "registry.example.com/scheduled-db:$(project_version)"
started=$(date +%s)
await 90 "the first scheduled backup" prints 1 count_backups
result "the first backup was stored $(($(date +%s) - started)) s after the nodes were ready"
first=$(backups list)

start_load
backups now
in_pod jobs create kept --in 24h
documented backups.md 'backups.sh now'
in_pod jobs create lost --in 24h
expect "the number of stored backups" "$(s3 lsf --recursive --files-only :s3:my-bucket | wc -l)" 2
! backups list | grep "$first" || fail "the oldest backup wasn't deleted"
await 90 "the backup's age in Prometheus" \
  prints 1 prometheus 'time() - scheduled_db_backup_last_success_timestamp_seconds < bool 300'
check_load

add_components production maintenance
documented backups.md 'scheduled-db restore - <'
remove_component production maintenance
documented backups.md 'Start the nodes'
await_members 3
expect "the status of the job from before the backup" "$(status_of /jobs/kept)" 200
expect "the status of the job from after the backup" "$(status_of /jobs/lost)" 404
result "restored $(job_count) jobs"
expect "the status of a new job" "$(status_of /jobs --json '{"delay":"1h"}')" 201
