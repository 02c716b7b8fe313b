# production.md works after a wrong bucket credential. A drain then pages nobody, and losing the nodes' volumes does.
# shellcheck shell=sh
# Longer than ScheduledDbSeveralLeaders takes to fire, and Alertmanager to send it.
QUIET_SECONDS=200
export OVERLAY=secure

deploy_briefly() {
  export DEPLOY_TIMEOUT=100s
  documented production.md 'make docker-build'
}

evict() {
  echo "{\"apiVersion\": \"policy/v1\", \"kind\": \"Eviction\", \"metadata\": {\"name\": \"$1\"}}" |
    kubectl create --raw "/api/v1/namespaces/$NAMESPACE/pods/$1/eviction" --filename -
}

prometheus_pod() {
  kubectl get pod --selector app=prometheus --output 'jsonpath={.items[0].metadata.name}'
}

start_s3
start_slack
export SECRET_ACCESS_KEY=mistyped
documented production.md 'create secret generic scheduled-db-backups'
documented production.md 'create secret generic scheduled-db-alerts'
documented production.md 'create secret generic scheduled-db-files'
documented production.md 'fixed-replicas'
expect_failure 'has stored no backup' deploy_briefly
grep 'has stored no backup.*SignatureDoesNotMatch' failure.log || fail "the failure doesn't name its cause"
expect_output 'Missing: a backup.*SignatureDoesNotMatch' make k8s-status

kubectl delete secret scheduled-db-backups
export SECRET_ACCESS_KEY=secret
documented production.md 'create secret generic scheduled-db-backups'
documented production.md 'make docker-build' >deployed.log
expect_output '^Backups: the newest is' cat deployed.log
! grep Missing deployed.log || fail "the page leaves something missing"
expect "the list of autoscalers" "$(kubectl get hpa --output name)" ''
documented production.md 'archive --check' >checked.log
expect_output '^The backup can be restored' cat checked.log
documented production.md 'alerts.sh test'
grep 'FIRING.*ScheduledDbTest' slack.log || fail "the test alert hasn't arrived"

# The test cluster has no image of the collector, which would raise an alert.
kubectl delete deployment prod-otel-collector prod-grafana
use_admin_key
in_pod jobs create kept --in 24h
ARCHIVE=$(backups archives | cut -d ' ' -f 1)
export ARCHIVE
await 120 "Prometheus to scrape all nodes" prints 3 prometheus 'count(scheduled_db_ready == 1)'
leader=$(api /debug/cluster | json 'it["leader"]')
evict "$leader"
evict "$(prometheus_pod)"
sleep $QUIET_SECONDS
await_members 3
expect "the number of Alertmanagers" "$(prometheus prometheus_notifications_alertmanagers_discovered)" 1
expect "the number of alerts that fired" "$(prometheus 'count(last_over_time(ALERTS{alertstate="firing"}[1h])) or vector(0)')" 0
! grep -v ScheduledDbTest slack.log || fail "the drain has paged someone"
result "evicting the leader and Prometheus paged nobody in $QUIET_SECONDS s"

started=$(date +%s)
kubectl delete pvc --selector app=scheduled-db --wait=false
kubectl delete pod --selector 'app in (scheduled-db, prometheus)'
await 420 "the alert for the empty cluster" grep 'FIRING.*ScheduledDbClusterEmpty' slack.log
result "losing the volumes paged after $(($(date +%s) - started)) s"
confirm_next
documented backups.md 'ARCHIVE'
expect_restored 3
await 60 "the alert to resolve" prints 0 prometheus 'count(ALERTS{alertname="ScheduledDbClusterEmpty"}) or vector(0)'
! grep -v 'ScheduledDbTest\|ScheduledDbClusterEmpty' slack.log || fail "the loss has raised another alert"
