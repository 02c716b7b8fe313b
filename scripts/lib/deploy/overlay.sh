# Sourced by scripts/deploy: renders an overlay with the requested namespace and image, without cluster access.
# shellcheck shell=sh disable=SC2154,SC2034 # the variables are shared with scripts/deploy and its other files

# Prints each object of file $1 in kubectl's output format $2. Removing an absent annotation changes nothing.
query() {
  kubectl annotate --local --filename "$1" scheduled-db/absent- --output "$2"
}

# Takes OVERLAY [NAMESPACE] [IMAGE], and renders $manifests. Sets $namespace, $image, $sets and its first entry, $set.
select_overlay() {
  [ $# -le 3 ] || usage
  overlay=$1 requested_namespace=${2:-} requested_image=${3:-} manifests=$folder/manifests.yaml
  case $#,$requested_namespace in 2,*[:/@]*) requested_image=$2 requested_namespace= ;; esac
  [ -f "k8s/overlays/$overlay/kustomization.yaml" ] ||
    fail "k8s/overlays/$overlay: no such overlay; available overlays: $(echo k8s/overlays/*)"

  # A wrapper overlay holds the changes, so that no tracked file changes.
  echo "resources: [\"../../../k8s/overlays/$overlay\"]" >"$folder/kustomization.yaml"
  render
  read -r set overlay_namespace image _ <"$folder/installations" ||
    fail "k8s/overlays/$overlay has no StatefulSet with a container named scheduled-db"
  sets=$(cut -d ' ' -f 1 "$folder/installations")
  select_namespace
  [ -z "$requested_image" ] || replace_images >>"$folder/kustomization.yaml"
  [ "${requested_image:-$image}" = "$image" ] || mark_overridden_image >>"$folder/kustomization.yaml"
  render
  while read -r _ _ image _; do
    [ "$image" = "${requested_image:-$image}" ] || fail "$overlay renders the image $image instead of $requested_image"
  done <"$folder/installations"
  read -r _ _ image _ <"$folder/installations"
}

render() {
  kubectl kustomize "$folder" >"$manifests" || explain_repeated_components
  query "$manifests" go-template-file=scripts/lib/deploy/installations.tmpl >"$folder/installations"
}

# Always fails. For a component that is listed twice, Kustomize names only a patch that no longer applies.
explain_repeated_components() {
  file=k8s/overlays/$overlay/kustomization.yaml
  repeated=$(grep -o '^ *- \.\./\.\./components/[a-z0-9-]*' "$file" | sed 's|.*/||' | sort | uniq -d | xargs)
  [ -z "$repeated" ] || fail "$file lists these components more than once: $repeated; remove the repeated lines"
  exit 1
}

select_namespace() {
  namespace=${requested_namespace:-$overlay_namespace}
  echo "$namespace" | grep -Eqx '[a-z0-9]([-a-z0-9]*[a-z0-9])?' ||
    fail "NAMESPACE is \"$namespace\", but must consist of lowercase letters, digits and hyphens"
  [ -n "$requested_namespace" ] || [ "$(cut -d ' ' -f 2 "$folder/installations" | sort -u)" = "$namespace" ] ||
    fail "$overlay has nodes in several namespaces; deploy one overlay for each"
  echo "namespace: \"$namespace\"" >>"$folder/kustomization.yaml"
}

# Removes the tags and digests from the images on standard input. A colon before a slash belongs to a registry's port.
repositories() {
  sed 's/@.*//; s/:[^/]*$//'
}

# Prints the `images` list that replaces the nodes' image, and every image named scheduled-db, in all containers.
replace_images() {
  case $requested_image in *://*) fail "IMAGE is \"$requested_image\", but must be a name without a URL scheme" ;; esac
  echo "$requested_image" | grep -Eqx '[[:alnum:]][[:alnum:]._:/-]*(:[[:alnum:]_][[:alnum:]._-]*|@[a-z0-9]+:[a-f0-9]{32,})' ||
    fail "IMAGE is \"$requested_image\", but must have a tag or a digest, as in NAME:TAG or NAME@sha256:DIGEST"
  repository=$(echo "$requested_image" | repositories)
  tagged=${requested_image%@*}
  tag=${tagged#"$repository"} digest=${requested_image#"$tagged"}
  echo images:
  {
    cut -d ' ' -f 3 "$folder/installations" | repositories
    sed -n 's/^[ -]*image: //p' "$manifests" | repositories | sed -En '/(^|\/)scheduled-db$/p'
  } | sort -u | sed "s|.*|  - {name: \"&\", newName: \"$repository\", newTag: \"${tag#:}\", digest: \"${digest#@}\"}|"
}

# Lets a later apply without an image tell a changed overlay from a forgotten argument.
mark_overridden_image() {
  cat <<'EOF'
transformers:
  - |-
    apiVersion: builtin
    kind: AnnotationsTransformer
    metadata: {name: image-source}
    annotations: {scheduled-db/image-source: argument}
    fieldSpecs: [{kind: StatefulSet, path: metadata/annotations, create: true}]
EOF
}

# Succeeds if the overlay names a namespace of its own, and another one was requested.
overrides_namespace() {
  [ "$overlay_namespace" != default ] && [ "$overlay_namespace" != "$namespace" ]
}

show_overlay() {
  if overrides_namespace; then echo "Using the namespace $namespace instead of the overlay's, $overlay_namespace." >&2; fi
  cat "$manifests"
}

# Prints the rendered object of kind $1 with the name $2, if there is one. Relies on kustomize's uniform formatting.
rendered() {
  awk -v kind="\nkind: $1\n" -v name="\n  name: $2\n" '
    function flush() { if (index(object, kind) && index(object, name)) printf "%s", object; object = "" }
    /^---$/ { flush(); next }
    { object = object $0 "\n" }
    END { flush() }' "$manifests"
}
