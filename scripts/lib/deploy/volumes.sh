# Sourced by scripts/deploy: enlarges the volumes of the StatefulSet $set while its pods keep running.
# shellcheck shell=sh disable=SC2154 # scripts/deploy and overlay.sh set the variables

TEMPLATE_SIZE='.spec.volumeClaimTemplates[?(@.metadata.name=="data")].spec.resources.requests.storage'

# Succeeds if the Kubernetes quantity $1 is smaller than $2.
is_smaller() {
  LC_ALL=C awk -v first="$1" -v second="$2" '
    function bytes(size) {
      if (size ~ /m$/) return size / 1000
      if (!match(size, /[kKMGTP]/)) return size + 0
      return size * (size ~ /i$/ ? 1024 : 1000) ^ index("KMGTP", toupper(substr(size, RSTART, 1)))
    }
    BEGIN { exit !(bytes(first) + 1 < bytes(second)) }'
}

# Explains a changed size, which Kubernetes would reject without naming the field.
check_volume_size() {
  current=$(installed "$TEMPLATE_SIZE")
  wanted=$(query "$folder/set.yaml" "jsonpath={$TEMPLATE_SIZE}")
  [ -n "$current" ] && [ -n "$wanted" ] || return 0
  ! is_smaller "$wanted" "$current" ||
    fail "$overlay has volumes of $wanted, but those of $set have $current, and can't shrink. Set $current in the overlay"
  ! is_smaller "$current" "$wanted" ||
    fail "$overlay has volumes of $wanted, but those of $set have $current. First run: scripts/deploy resize $set $namespace $wanted"
}

resize() {
  size=$1
  echo "$size" | grep -Eqx '[0-9]+(\.[0-9]+)?[MGT]i?' || fail "SIZE is \"$size\", but must be a size such as 5Gi"
  current=$(installed "$TEMPLATE_SIZE")
  [ -n "$current" ] || fail "the namespace $namespace has no StatefulSet $set with a volume named data"
  ! is_smaller "$size" "$current" || fail "SIZE is $size, but must be at least $current, because volumes can't shrink"
  enlarge_claims --dry-run=server >/dev/null
  enlarge_claims
  if is_smaller "$current" "$size"; then
    replace_statefulset
    # The autoscaler may have added a claim of the old size in the meantime.
    enlarge_claims
  fi
  echo "New volumes of $set get $size. Set that size in your overlay, or as the chart's storage.size."
  await_capacity
}

# The arguments are options of kubectl patch.
enlarge_claims() {
  names=$(claims)
  for claim in $names; do
    requested=$(kube get pvc "$claim" --output 'jsonpath={.spec.resources.requests.storage}')
    is_smaller "$requested" "$size" || continue
    kube patch pvc "$claim" "$@" --patch "{\"spec\":{\"resources\":{\"requests\":{\"storage\":\"$size\"}}}}" ||
      fail "$claim can't be enlarged. It must be bound, and its StorageClass must have allowVolumeExpansion: true"
  done
}

# A claim template is immutable. A copy of the live StatefulSet has the same replicas and pod template, so it adopts the
# pods without restarting or removing one.
replace_statefulset() {
  kube get statefulset "$set" --show-managed-fields --output json >"$folder/live.json"
  copy=$(mktemp "$PWD/target/k8s/$namespace.$set.XXXXXX")
  print_resized_copy >"$copy"
  # Permissions and admission policies are checked before the name's uniqueness.
  outcome=$(kubectl create --dry-run=server --filename "$copy" 2>&1) || true
  case $outcome in *AlreadyExists*) ;; *) fail "$set couldn't be created again, so it wasn't replaced: $outcome" ;; esac
  owners=$(live_field .metadata.managedFields)

  # Without --raw, kubectl would record all fields as applied. The next apply would then remove those that its manifest
  # lacks, such as the autoscaler's replicas.
  collection=/apis/apps/v1/namespaces/$namespace/statefulsets
  remedy="kubectl create --raw $collection --filename '$copy'"
  echo "Replacing the StatefulSet. If that is interrupted, run: $remedy"
  # Only the raw request has a precondition, which protects a concurrent change of the replicas.
  printf '{"propagationPolicy":"Orphan","preconditions":{"resourceVersion":"%s"}}' "$(live_field .metadata.resourceVersion)" |
    kubectl delete --raw "$collection/$set" --filename - >/dev/null ||
    fail "$set couldn't be replaced; repeat this command"
  kube wait "statefulset/$set" --for=delete --timeout=5m >/dev/null || true
  kubectl create --raw "$collection" --filename "$copy" >/dev/null || fail "the pods of $set have no StatefulSet. Run: $remedy"
  rm "$copy"
  # Creating took over all fields. Server-side applies, such as Helm's, would conflict, and could remove no field.
  [ -z "$owners" ] ||
    kube patch statefulset "$set" --type merge --patch "{\"metadata\":{\"managedFields\":$owners}}" >/dev/null
}

live_field() {
  query "$folder/live.json" "jsonpath={$1}"
}

print_resized_copy() {
  # shellcheck disable=SC2016 # the template's variables
  position=$(query "$folder/live.json" \
    'go-template={{range $i, $claim := .spec.volumeClaimTemplates}}{{if eq .metadata.name "data"}}{{$i}}{{end}}{{end}}')
  kubectl patch --local --filename "$folder/live.json" --output json --type json --patch '[
    {"op": "remove", "path": "/metadata/resourceVersion"}, {"op": "remove", "path": "/metadata/uid"},
    {"op": "replace", "path": "/spec/volumeClaimTemplates/'"$position"'/spec/resources/requests/storage", "value": "'"$size"'"}]'
}

# Waits for the volumes of running pods. The file system of any other volume grows when a pod mounts it.
await_capacity() {
  deadline=$(($(date +%s) + 600))
  for claim in $names; do
    phase=$(kube get pod "${claim#data-}" --ignore-not-found --output 'jsonpath={.status.phase}')
    [ "$phase" = Running ] || continue
    echo "Waiting for $claim to have $size ..."
    while is_smaller "$(kube get pvc "$claim" --output 'jsonpath={.status.capacity.storage}')" "$size"; do
      [ "$(date +%s)" -lt $deadline ] ||
        fail "$claim hasn't grown after ten minutes. For the reason, run: kubectl --namespace $namespace describe pvc $claim"
      sleep 2
    done
  done
  echo "The volumes of all running pods have at least $size."
}
