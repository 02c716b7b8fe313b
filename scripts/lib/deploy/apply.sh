# Sourced by scripts/deploy: applies and deletes the selected overlay. All checks run before the first change.
# shellcheck shell=sh disable=SC2154 # scripts/deploy and overlay.sh set the variables

NODE_IMAGE='.spec.template.spec.containers[?(@.name=="scheduled-db")].image'

apply_overlay() {
  require_namespace
  for set in $sets; do check_owner; done
  keep_replicas
  first_sets=
  for set in $sets; do
    keep_backups
    if is_first_installation; then first_sets="$first_sets $set"; fi
  done
  for set in $sets; do check_installation; done
  for set in $sets; do generate_secrets; done
  for set in $autoscaled_sets; do release_replicas; done
  echo "Deploying $image to the namespace $namespace."
  kubectl apply --filename "$manifests"
  for set in $sets; do
    resume
    record_protections
    kube annotate statefulset "$set" --overwrite "$OVERLAY_NAME=$overlay" >/dev/null
    prepare_first_backup
  done
  while read -r set _; do await_rollout </dev/null; done <"$folder/replicas"
  for set in $sets; do
    require_first_backup
    report_status
  done
}

# Leaves out the volumes, their claims, and the namespace, whose deletion would include the claims.
delete_overlay() {
  for set in $sets; do
    [ -n "$requested_namespace" ] || check_namespace
    check_owner
    record_protections
    current=$(installed "$NODE_IMAGE")
    [ -z "$current" ] ||
      echo "$set has $(installed .spec.replicas) replicas of $current. To reuse its volumes, deploy that image or a later one."
  done
  cat >>"$folder/kustomization.yaml" <<'EOF'
patches:
  - target: {kind: (PersistentVolumeClaim|PersistentVolume|Namespace)}
    patch: '{apiVersion: v1, kind: Any, metadata: {name: any}, $patch: delete}'
EOF
  render
  kubectl delete --ignore-not-found --filename "$manifests"
}

check_owner() {
  release=$(installed '.metadata.annotations.meta\.helm\.sh/release-name')
  [ -z "$release" ] ||
    fail "$set in $namespace belongs to the Helm release $release, so nothing was changed. Use helm upgrade or helm uninstall"
}

# Reports a missing namespace once instead of once per object. Skips the check if the user can't read namespaces.
require_namespace() {
  found=$(kubectl get namespace "$namespace" --output name 2>&1) && return
  case $found in
    *NotFound*)
      check_namespace
      fail "there is no namespace $namespace: kubectl create namespace $namespace"
      ;;
    *Forbidden*) ;;
    *) fail "the cluster can't be reached: $(echo "$found" | tail -n 1)" ;;
  esac
}

# Keeps the running number of replicas, unless the overlay asks for more. Removed nodes would empty their volumes.
keep_replicas() {
  query "$manifests" \
    'go-template={{if eq .kind "StatefulSet"}}{{.metadata.name}} {{or .spec.replicas 0}}{{"\n"}}{{end}}' >"$folder/replicas"
  autoscaled_sets='' counts=
  while read -r set wanted; do
    running=$(installed .spec.replicas)
    if [ -n "$running" ] && [ "$wanted" -eq 0 ]; then
      autoscaled_sets="$autoscaled_sets $set"
      continue
    fi
    [ -n "$running" ] || running=$(count_orphans)
    [ "$running" -gt 0 ] || running=$(stopped_replicas)
    if [ "$running" -eq 0 ] && [ "$wanted" -gt 0 ] && claims 2>/dev/null | grep -qx "data-$set-$wanted"; then
      echo "$set starts with $wanted replicas, but has more volumes. If it had more nodes when it stopped, scale it up."
    fi
    if [ "$running" -gt "$wanted" ]; then
      echo "Keeping the $running replicas of $set."
      counts="$counts{name: $set, count: $running},"
    fi
  done <"$folder/replicas"
  [ -n "$counts" ] || return 0
  echo "replicas: [$counts]" >>"$folder/kustomization.yaml"
  render
}

check_installation() {
  rendered StatefulSet "$set" >"$folder/set.yaml"
  check_namespace
  check_image
  check_volume_size
  # The dry run shows the result of merging with manual changes. It keeps the replicas, as the apply will.
  running=$(installed .spec.replicas)
  kubectl patch --local --filename "$folder/set.yaml" --patch "{\"spec\":{\"replicas\":${running:-1}}}" --output yaml |
    kubectl apply --dry-run=server --filename - --output yaml >"$folder/merged.yaml" ||
    fail "Kubernetes would reject the StatefulSet $set, so nothing was changed"
  check_protections "$folder/merged.yaml"
}

# Fails if the namespace has no such installation, and another namespace may be the intended one.
check_namespace() {
  found=$(installed .metadata.name)
  [ -z "$found" ] || return 0
  [ -z "$(claims 2>/dev/null)" ] || return 0
  if [ -z "$requested_namespace" ]; then
    others=$(namespaces_of_set --all-namespaces || namespaces_of_set --namespace default || true)
    [ -z "$others" ] ||
      fail "$set isn't installed in the overlay's namespace, $namespace, but in: $others. Give the NAMESPACE that you mean"
  elif overrides_namespace; then
    if [ "$namespace" = default ] || [ -n "$(namespaces_of_set --namespace "$overlay_namespace")" ]; then
      fail "NAMESPACE is $namespace, where $set would be a new, empty cluster, but $overlay names $overlay_namespace. Omit NAMESPACE, or change it in the overlay"
    fi
  fi
}

# Prints the namespaces that have the StatefulSet, among those that the options $1... select. Fails if that is forbidden.
namespaces_of_set() {
  kubectl get statefulset "$@" --field-selector "metadata.name=$set" \
    --output 'jsonpath={.items[*].metadata.namespace}' 2>/dev/null
}

# An installation whose image was an argument must not return to the overlay's because that argument was forgotten.
# Releases up to 1.3 set no annotation, so another repository counts too. The Makefile sets DEPLOY_TAG_ONLY if it took the
# image's repository from the overlay.
check_image() {
  [ -z "$requested_image" ] || [ -n "${DEPLOY_TAG_ONLY:-}" ] || return 0
  current=$(installed "$NODE_IMAGE")
  wanted=$(query "$folder/set.yaml" "jsonpath={$NODE_IMAGE}")
  [ "${current:-$wanted}" != "$wanted" ] || return 0
  image_source=
  [ -n "$requested_image" ] || image_source=$(installed .metadata.annotations.scheduled-db/image-source)
  if [ -n "$image_source" ] || [ "$(echo "$current" | repositories)" != "$(echo "$wanted" | repositories)" ]; then
    fail "$set runs $current, but $overlay would deploy $wanted. Give the IMAGE that you mean"
  fi
}
