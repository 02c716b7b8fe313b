# Sourced by run-scenario: the installation that the runbooks are tested on. It has API keys, node TLS, data of each
# kind, and volumes that are 70% full.
# shellcheck shell=sh

SEEDED_JOBS=50

# Creates the Secrets, and the chart's values for them in protected.yaml.
create_credentials() {
  create_ca
  issue_node_certificate
  documented security.md 'create secret generic scheduled-db-certificates'
  documented security.md 'create secret generic scheduled-db-secrets'
  documented security.md 'create secret generic scheduled-db-files'
  use_admin_key
  cat >protected.yaml <<EOF
apiKeys: true
secretName: scheduled-db-secrets
certificatesSecretName: scheduled-db-certificates
networkPolicy: true
files:
  SECRETS_KEY_FILE: {secretName: scheduled-db-files, key: secrets.key}
  SIGNING_KEY_FILE: {secretName: scheduled-db-files, key: signing.pem}
EOF
}

# Installs the hardened overlay with the components $1... After use_release, it installs that release's overlay.
# shellcheck disable=SC2120 # the components are optional
install_protected_overlay() {
  export OVERLAY=hardened
  create_credentials
  add_components hardened no-monitoring "$@"
  (
    if [ -d previous ]; then cd previous && add_components hardened no-monitoring "$@"; fi
    scripts/deploy apply hardened "$NAMESPACE" "$DEPLOYED_IMAGE"
  )
  prepare_nodes
}

# Installs the chart, or the one in directory $CHART, with Helm's options $1...
install_protected_chart() {
  create_credentials
  helm install prod "${CHART:-k8s/helm/scheduled-db}" --values protected.yaml "$@"
  prepare_nodes
}

prepare_nodes() {
  await_members 3
  if [ "$(field "hpa/$SET-hpa" .spec.maxReplicas 2>/dev/null || echo 0)" -gt 3 ]; then disable_scale_up; fi
  seed_data
  fill_volumes
}

seed_data() {
  await_service
  store_signing_secret
  client_key=$(api /keys --fail-with-body --json '{"name":"seeded","scopes":["read"]}' | json 'it["key"]')
  call="\"signing_secret\":\"signing\",\"webhook_url\":\"http://$NODE_ADDRESS:$(cat receiver.port)/\""
  for number in $(seq $SEEDED_JOBS); do
    echo "{\"id\":\"pending-$number\",\"delay\":\"24h\",$call}"
    echo "{\"id\":\"completed-$number\",\"delay\":\"0s\",$call,\"payload\":{\"book\":\"Dune\",\"copies\":1}}"
  done | api /jobs/batch --fail-with-body --header 'Content-Type: application/x-ndjson' --data-binary @- >/dev/null
  await 120 "the seeded jobs to complete" prints $SEEDED_JOBS count_completed
  seeded_state >seeded.txt
}

count_completed() {
  seeded_state | grep -c '^completed-[0-9]* completed '
}

# Prints the seeded jobs and their executions, as the seeded key reads them. curl expands the ranges.
seeded_state() {
  (
    export SCHEDULED_DB_KEY="$client_key"
    api "/jobs/{pending,completed}-[1-$SEEDED_JOBS]" --write-out '\n'
    api "/jobs/completed-[1-$SEEDED_JOBS]/executions" --write-out '\n'
  ) | python3 -c 'import json, sys
for it in map(json.loads, filter(str.strip, sys.stdin)):
    if "executions" in it:
        [execution] = it["executions"]
        print(it["job_id"], execution["execution_id"], execution["outcome"], len(execution["attempts"]))
    else:
        print(it["id"], it["status"], it["created_at"], it["timestamp"])'
}

# Prints the mount points of the volumes that the scenario's claims have or had, and the names of those claims.
volumes() {
  kubectl get pv --output "jsonpath={range .items[?(@.spec.claimRef.namespace==\"$NAMESPACE\")]}\
{.spec.local.path} {.status.phase} {.spec.claimRef.name}{\"\\n\"}{end}" | sed 's|/data | |'
}

# Limits the nodes' volumes to 1Gi, and fills them to 70% with a file that the pods can't see or delete. That includes
# the node's reserve, so early purging begins if a step takes another 5%.
fill_volumes() {
  for volume in $(volumes | sed -n "s/ Bound data-$SET-[0-9]*\$//p"); do
    [ ! -e "$volume/ballast" ] || continue
    mount -o remount,size=1g "$volume"
    fallocate --length $((717 - $(df -m --output=used "$volume" | tail -n 1)))MiB "$volume/ballast"
  done
}

# Frees the memory that the volumes take.
empty_volumes() {
  for volume in $(volumes | cut -d ' ' -f 1); do find "$volume" -type f -delete; done
}

# Deliveries must not be paused, because a signed call proves that the stored secret is intact.
expect_nothing_lost() {
  await_service
  seeded_state | diff seeded.txt - || fail "a seeded job, its history or the client's key was lost"
  for address in $(kubectl get pods --selector app=scheduled-db --output 'jsonpath={.items[*].status.podIP}'); do
    expect "the status of $address over TLS without a key" "$(curl --silent --max-time 60 --output /dev/null \
      --write-out '%{http_code}' --connect-to "::$address:" "$(api_url)/jobs")" 401
  done
  kubectl exec "$SET-0" -- printenv CLUSTER_TOKEN TLS_CA_FILE >/dev/null || fail "the nodes don't authenticate each other"
  kubectl get networkpolicy "$SET-netpol"
  expect_signed_call "signed-$(date +%s%N)"
  result "nothing was lost; the first volume is$(kubectl exec "$SET-0" -- df --output=pcent /data | tail -n 1) full"
}
