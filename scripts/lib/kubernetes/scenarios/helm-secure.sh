# One command installs the chart with generated keys, which no upgrade, rollback or new installation changes.
# shellcheck shell=sh
export SECRET="$SET-secrets"

preview() {
  helm install prod k8s/helm/scheduled-db --dry-run=server "$@"
}

preview --set apiKeys=true --namespace "$NAMESPACE-absent" --create-namespace | grep 'ADMIN_KEY: '
key=$(openssl rand -base64 24)
kubectl create secret generic scheduled-db-secrets "--from-literal=api-key=$key"
preview --set apiKeys=true | grep -F "ADMIN_KEY: \"$(printf %s "$key" | base64)\"" || fail "api-key wasn't used"

kubectl patch secret scheduled-db-secrets --patch '{"stringData":{"api-key":"your-secret-key"}}'
documented helm.md 'helm install'
helm get notes prod | grep 'api-key .* was ignored' || fail "the notes don't mention the placeholder"
expect_secure_installation
keys=$(field "secret/$SECRET" .data)

helm upgrade prod k8s/helm/scheduled-db --reset-then-reuse-values
helm rollback prod
helm uninstall prod
expect_failure 'allowRemoving={ADMIN_KEY_FILE,AUTH,CLUSTER_TOKEN}' preview
documented helm.md 'helm install'
expect "the Secret" "$(field "secret/$SECRET" .data)" "$keys"
