# API keys, node TLS, the Ingress, backups and Prometheus work together in the hardened overlay.
# shellcheck shell=sh
# The cluster accepts the network policy, but its network plugin doesn't enforce it.

# Prints the HTTP status of path $1 through the Ingress. Further arguments are options of curl.
ingress_status() {
  path=$1
  shift
  curl --silent --max-time 20 --output /dev/null --write-out '%{http_code}' --connect-to "::$NODE_ADDRESS:" "$@" \
    "https://scheduled-db.example.com$path"
}

create_ca
issue_certificate DNS:scheduled-db.example.com
documented security.md 'create secret tls'
issue_node_certificate
documented security.md 'create secret generic scheduled-db-certificates'
documented security.md 'create secret generic scheduled-db-secrets'
kubectl create namespace ingress-nginx --dry-run=client --output yaml | kubectl apply --filename -
documented security.md 'kubectl label namespace'
make k8s-deploy OVERLAY=hardened
make k8s-status OVERLAY=hardened | grep "pod/$SET-0" || fail "make k8s-status doesn't show the pods"

await_service
expect "the status without a key" "$(status_of /jobs)" 401
use_admin_key
start_load

in_pod health
in_pod cluster status
in_pod health --server "https://$SET-1.$SET.$NAMESPACE.svc:8080"
documented backups.md 'backup --output -'

await 60 "the Ingress" prints 200 ingress_status /jobs --oauth2-bearer "$SCHEDULED_DB_KEY"
expect "the status of a new job" "$(ingress_status /jobs --oauth2-bearer "$SCHEDULED_DB_KEY" --json '{"delay":"1h"}')" 201
expect "the status without a key" "$(ingress_status /jobs)" 401
expect "the status of the dashboard" "$(ingress_status /ui/ --location)" 200
expect "the status of the metrics" "$(ingress_status /metrics --oauth2-bearer "$SCHEDULED_DB_KEY")" 404

await 120 "Prometheus to scrape all nodes" prints 3 prometheus "sum(up{job=\"$SET\"})"
await 90 "the first scheduled backup" prints 1 prometheus 'scheduled_db_backup_last_success_timestamp_seconds > bool 0'
documented backups.md 'backups.sh now'
scripts/deploy restore "$SET" "$NAMESPACE" fetched-*.db --check

kubectl rollout restart "statefulset/$SET"
await_rollout
check_load
expect_no_restarts
