# Sourced by scripts/deploy: generates the Secrets of overlays/secure. It never replaces or prints a value, and never
# passes one as a program's argument.
# shellcheck shell=sh disable=SC2154 # scripts/deploy and overlay.sh set the variables

generate_secrets() {
  rendered StatefulSet "$set" >"$folder/set.yaml"
  grep -q 'scheduled-db/generate-secrets: "true"' "$folder/set.yaml" || return 0
  current=$(installed_protections)
  require_transition
  if lacks_value scheduled-db-secrets CLUSTER_TOKEN; then
    require_unused_token
    store_value scheduled-db-secrets CLUSTER_TOKEN "$(random_key)"
  fi
  if lacks_value scheduled-db-secrets ADMIN_KEY; then store_admin_key; fi
  if lacks_value grafana-admin password; then store_value grafana-admin password "$(random_key)"; fi
}

has_token() {
  case " $current " in *' CLUSTER_TOKEN '*) ;; *) return 1 ;; esac
}

has_pods() {
  running=$(installed .spec.replicas) || exit
  [ "${running:-0}" -gt 0 ]
}

# The first node with a token couldn't reach the others, and the rollout would never end.
require_transition() {
  if has_pods && ! has_token && ! settings_of "$folder/set.yaml" rendered_or_live | grep -qx 'CLUSTER_TOKEN_ALSO "none"'; then
    fail "$set is running without a cluster token, so $overlay also needs components/api-keys-transition; see \"Enabling API keys in a running cluster\" in k8s/security.md"
  fi
}

require_unused_token() {
  if has_pods && has_token; then
    fail "the Secret scheduled-db-secrets has no CLUSTER_TOKEN, but $set uses one, and a new one would split the cluster. Restore the Secret. To read the token: kubectl --namespace $namespace exec $set-0 -- printenv CLUSTER_TOKEN"
  fi
}

# A node's minimum length also excludes your-secret-key, the placeholder in published instructions.
store_admin_key() {
  key=$(secret_value scheduled-db-secrets api-key)
  if [ ${#key} -ge 20 ] && [ ${#key} -le 512 ] && ! printf '%s\n' "$key" | LC_ALL=C grep -qvx '[!"$-~][!-~]*'; then
    echo "Using api-key of the Secret scheduled-db-secrets as the administrator's key."
  else
    [ -z "$key" ] ||
      echo "deploy: ignoring api-key of the Secret scheduled-db-secrets: a key needs 20 to 512 visible ASCII characters, and can't start with #" >&2
    key=$(random_key)
  fi
  store_value scheduled-db-secrets ADMIN_KEY "$key"
}

random_key() {
  od -An -v -N32 -tx1 /dev/urandom | tr -d ' \n'
}

secret_value() {
  kube get secret "$1" --ignore-not-found \
    --output "go-template={{with .data}}{{with index . \"$2\"}}{{base64decode .}}{{end}}{{end}}"
}

# Succeeds if the overlay refers to Secret $1 without defining it, and its key $2 doesn't exist.
lacks_value() {
  grep -q "ame: $1\$" "$manifests" && [ -z "$(rendered Secret "$1")" ] || return 1
  value=$(secret_value "$1" "$2") || exit
  [ -z "$value" ]
}

# Sets key $2 of Secret $1 to $3. The Secret isn't part of the overlay, so `delete` keeps it with the volumes.
store_value() {
  [ -n "$3" ] || fail "$2 couldn't be generated"
  kube get secret "$1" >/dev/null 2>&1 || kube create secret generic "$1" >/dev/null
  printf '{"data":{"%s":"%s"}}' "$2" "$(printf %s "$3" | base64 | tr -d '\n')" |
    kube patch secret "$1" --type merge --patch-file /dev/stdin >/dev/null
  echo "Stored $2. To read it: kubectl --namespace $namespace get secret $1 -o 'jsonpath={.data.$2}' | base64 -d"
}
