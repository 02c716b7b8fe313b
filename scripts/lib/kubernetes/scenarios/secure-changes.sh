# The secure overlay reports what it lacks and who reaches its Raft port, gains TLS, and restores without its key.
# shellcheck shell=sh
export OVERLAY=secure

status() {
  scripts/deploy status "$SET" "$NAMESPACE"
}

reports() {
  status | grep -q "$1"
}

# Adds (-I) or deletes (-D) the rules that a network plugin would derive from the policy, for the first node's Raft port.
filter_raft_port() {
  first=$(field "pod/$SET-0" .status.podIP)
  iptables "$1" FORWARD --protocol tcp --destination "$first" --dport 7000 --jump DROP
  for peer in $(kubectl get pod --selector app=scheduled-db --output 'jsonpath={.items[*].status.podIP}'); do
    iptables "$1" FORWARD --protocol tcp --source "$peer" --destination "$first" --dport 7000 --jump ACCEPT
  done
}

restore_briefly() {
  echo "$SET" | DEPLOY_TIMEOUT=60s scripts/deploy restore "$SET" "$NAMESPACE" archive
}

add_components secure fixed-replicas
deploy secure >deployed.log
for line in '^Backups: the newest' '^Missing: a bucket' '^Missing: a receiver' '^Missing: the key' 'Raft port is OPEN'; do
  grep "$line" deployed.log || fail "the report lacks \"$line\": $(cat deployed.log)"
done
filter_raft_port -I
expect_output '^Raft port: closed' status
filter_raft_port -D
kubectl create quota no-pods --hard pods=0
expect_output "couldn't check.*quota" deploy secure
kubectl delete quota no-pods

# TLS stops all nodes, so they also load the key.
documented production.md 'create secret generic scheduled-db-files'
create_ca
issue_node_certificate
documented security.md 'create secret generic scheduled-db-certificates'
documented security.md 'components/certificates' >deployed.log
for line in '^Key for secrets: loaded' '^Raft port: protected'; do expect_output "$line" cat deployed.log; done
use_admin_key
await_service
api /secrets/token --fail-with-body --request PUT --json '{"value":"stored"}'
in_pod jobs create kept --in 24h
await 120 "the archive to continue over TLS" has_stored "$(date +%s)"

kubectl delete secret scheduled-db-files
expect_failure 'has no SECRETS_KEY_FILE' scripts/deploy restore "$SET" "$NAMESPACE" archive --check
expect_failure "$SET-0 isn't ready" restore_briefly
sed -n '/DELETES ALL DATA/,/To continue/p' failure.log | grep 'has no SECRETS_KEY_FILE' || fail "the confirmation doesn't warn"
! grep 'can be restored' failure.log || fail "the check contradicts its warning"
sed -n '/^Waiting for/,$p' failure.log | grep token || fail "the restore doesn't show what it is waiting for"
for line in '^Missing: the end of a restore' "delete pod $SET-0"; do expect_output "$line" status; done
documented production.md 'create secret generic scheduled-db-files'
kubectl delete pod "$SET-0"
scripts/deploy restore "$SET" "$NAMESPACE" archive
expect_restored 3
! status | grep 'end of a restore' || fail "the report shows a finished restore"

kubectl patch "deployment/$SET-backup" --patch \
  '{"spec": {"template": {"spec": {"containers": [{"name": "backup", "envFrom": [{"secretRef": {"name": "absent"}}]}]}}}}'
await 60 "the report to name the missing Secret" reports '^Missing: a backup.*"absent"'
