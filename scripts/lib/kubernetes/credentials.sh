# Sourced by run-scenario: certificates, API keys and signed calls.
# shellcheck shell=sh

# Creates a CA, and makes `api` and the clients use HTTPS with it.
create_ca() {
  openssl req -x509 -newkey rsa:2048 -nodes -keyout ca.key -out ca.crt -subj /CN=test-ca 2>/dev/null
  # shellcheck disable=SC2034 # used by steps.sh and load.sh
  SCHEME=https TRUST_STORE=$SCRATCH/trust.jks
  "$JAVA_HOME/bin/keytool" -importcert -noprompt -file ca.crt -storetype JKS -keystore "$TRUST_STORE" -storepass unused
  export CURL_CA_BUNDLE="$SCRATCH/ca.crt"
}

# Issues tls.crt and tls.key for the subject alternative names $1.
issue_certificate() {
  openssl req -x509 -CA ca.crt -CAkey ca.key -newkey rsa:2048 -nodes -keyout tls.key -out tls.crt -subj /CN=scheduled-db \
    -addext basicConstraints=CA:FALSE -addext extendedKeyUsage=serverAuth,clientAuth -addext "subjectAltName=$1" 2>/dev/null
}

issue_node_certificate() {
  issue_certificate "DNS:*.$SET.$NAMESPACE.svc,DNS:*.$SET.$NAMESPACE.svc.cluster.local,DNS:$SET-api.$NAMESPACE.svc"
}

use_admin_key() {
  SCHEDULED_DB_KEY=$(field "secret/$SECRET" .data.ADMIN_KEY | base64 -d)
  export SCHEDULED_DB_KEY
}

# Stores the secret "signing", and starts examples/receiver, which rejects a call that isn't signed with it.
store_signing_secret() {
  signing_secret=whsec_$(openssl rand -base64 32)
  api /secrets/signing --fail-with-body --request PUT --json "{\"value\":\"$signing_secret\"}"
  in_background env WEBHOOK_SECRET="$signing_secret" PYTHONPATH="$ROOT/examples/receiver" python3 -Buc "import receiver
server = receiver.make_server('$NODE_ADDRESS', 0, receiver.app)
print(server.server_port)
server.serve_forever()" >receiver.port
  await 60 "the receiver" test -s receiver.port
}

job_status() {
  api "/jobs/$1" | json 'it["status"]'
}

# Fails unless that receiver accepts the call of a new job with the ID $1, and the nodes publish their public key.
expect_signed_call() {
  api /jobs --fail-with-body --json "{\"id\":\"$1\",\"delay\":\"0s\",\"signing_secret\":\"signing\",
    \"webhook_url\":\"http://$NODE_ADDRESS:$(cat receiver.port)/\",\"payload\":{\"book\":\"Dune\",\"copies\":1}}"
  await 60 "the signed call $1" prints completed job_status "$1"
  expect "the type of the public key" "$(api /signing-keys | json 'it["keys"][0]["crv"]')" Ed25519
}

# Fails unless the installation accepts only its administrator's key, and has a network policy and a backup.
expect_secure_installation() {
  use_admin_key
  await_members 3
  expect "the status with the key" "$(status_of /jobs)" 200
  expect "the status without a key" "$(SCHEDULED_DB_KEY='' status_of /jobs)" 401
  expect "the status with the placeholder" "$(SCHEDULED_DB_KEY=your-secret-key status_of /jobs)" 401
  kubectl get networkpolicy "$SET-netpol"
  await 180 "the first backup" lists_backup
}

lists_backup() {
  kubectl exec "deployment/$SET-backup" -- sh /scripts/backups.sh archives | grep '^archive/'
}
