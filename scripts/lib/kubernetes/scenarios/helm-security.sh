# With required client certificates, the chart's probes and backups work, and the manual's upgrades enable API keys.
# shellcheck shell=sh
jobs_status() {
  status_of /jobs --cert tls.crt --key tls.key
}

create_ca
issue_node_certificate
documented security.md 'create secret generic scheduled-db-certificates'
helm install prod k8s/helm/scheduled-db --values - <<EOF
autoscaling: {enabled: false}
backups: {enabled: true}
certificatesSecretName: scheduled-db-certificates
settings: {TLS_CLIENT_AUTH: required}
EOF
await_rollout
await 60 "the Service" prints 200 jobs_status
! api /jobs --fail || fail "a request without a certificate succeeded"
documented backups.md 'backups.sh now'

documented security.md 'create secret generic scheduled-db-secrets'
documented helm.md 'settings.AUTH=optional'
helm get notes prod | grep 'AUTH is optional' || fail "the notes don't warn about the transition"
expect "the status without a key during the transition" "$(jobs_status)" 200
documented security.md 'keys create billing'
documented helm.md 'settings.AUTH=null'
! helm get notes prod | grep WARNING || fail "the notes still have a warning"
expect "the status without a key" "$(jobs_status)" 401
expect_no_restarts
