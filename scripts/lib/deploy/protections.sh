# Sourced by scripts/deploy: keeps an apply from removing keys or TLS. A protection is the name of such a setting that is
# in effect. The chart applies the same rules in templates/_protections.tpl.
# shellcheck shell=sh disable=SC2154 # scripts/deploy and overlay.sh set the variables

# Fails if the StatefulSet in file $1 lacks a protection of the installation, unless DEPLOY_ALLOW_REMOVING lists it.
check_protections() {
  current=$(installed_protections)
  wanted=$(protections_of "$1" rendered_or_live)
  removed='' refused=
  for protection in $current; do
    case " $wanted " in *" $protection "*) continue ;; esac
    removed=${removed:+$removed,}$protection
    case ,${DEPLOY_ALLOW_REMOVING:-}, in *",$protection,"*) ;; *) refused=yes ;; esac
  done
  [ -z "$refused" ] || fail "$overlay would remove these security settings from $set in $namespace: $removed
Nothing was changed. Deploy the overlay that has them or, to remove them, set DEPLOY_ALLOW_REMOVING=$removed"
  running=$(installed .spec.replicas)
  [ "${running:-0}" -le 1 ] || [ "$(node_tls "$current")" = "$(node_tls "$wanted")" ] ||
    fail "$overlay turns node TLS $(node_tls "$wanted"), but nodes with and without it can't communicate. First run: scripts/deploy stop $set $namespace"
}

# Prints whether the protections $1 include TLS between the nodes.
node_tls() {
  case " $1 " in *' TLS_CA_FILE '*) echo on ;; *) echo off ;; esac
}

# Reads the StatefulSet or, if it was deleted, what remains of it.
installed_protections() {
  for object in "statefulset/$set" "pod/$set-0"; do
    live "$object" >"$folder/live.yaml" || return
    if [ -s "$folder/live.yaml" ] && ! grep -q '^  deletionTimestamp:' "$folder/live.yaml"; then
      protections_of "$folder/live.yaml" live
      return
    fi
  done
  # The record counts unless the volumes are known to be gone.
  if names=$(claims 2>/dev/null) && [ -z "$names" ]; then return; fi
  kube get configmap "$set-protections" --ignore-not-found --output 'jsonpath={.data.settings}'
}

# Stores the protections outside the overlay, because the data outlives the StatefulSet. The chart uses the same record.
record_protections() {
  current=$(installed_protections)
  if kube get configmap "$set-protections" >/dev/null 2>&1; then
    kube patch configmap "$set-protections" --patch "{\"data\":{\"settings\":\"$current\"}}" >/dev/null
  elif [ -n "$current" ]; then
    kube create configmap "$set-protections" "--from-literal=settings=$current" >/dev/null
  fi
}

live() {
  kube get "$@" --ignore-not-found --output yaml
}

rendered_or_live() {
  rendered "$@" | grep '' || live "$@"
}

# Prints the protections of the StatefulSet or pod in file $1. Function $2 prints a ConfigMap or Secret that it uses.
protections_of() {
  settings=$(settings_of "$@") || return
  printf '%s\n' "$settings" | tr -d '"' | awk '
    { value[$1] = tolower($2) }
    END {
      if (value["ADMIN_KEY_FILE"] != "" && value["AUTH"] == "") value["AUTH"] = "required"
      for (name in value) {
        if (value[name] == "") continue
        if (name ~ /^((ADMIN|SECRETS|SIGNING)_KEY_FILE|CLUSTER_TOKEN|TLS_(CERT|CA)_FILE|OIDC_ISSUER(S_FILE)?|Secret\/.*)$/) print name
        if (name ~ /^(TLS_CLIENT_|METRICS_)?AUTH$/ && value[name] !~ /^(off|optional)$/) print name
      }
    }' | sort | xargs
}

# Prints a name and a value on each line; later lines take precedence. The arguments are those of protections_of.
settings_of() {
  query "$1" go-template-file=scripts/lib/deploy/settings.tmpl >"$folder/sources" || return
  while read -r kind source; do
    case $kind in
      variable) printf '%s\n' "$source" ;;
      ConfigMap)
        object=$("$2" ConfigMap "$source") || return
        entries_of "$object" print || return
        ;;
      Secret)
        # A Secret that the user can't read may hold any setting, so it counts as a protection itself.
        object=$("$2" Secret "$source" 2>/dev/null) || echo "Secret/$source reference"
        entries_of "$object" base64decode || return
        ;;
    esac
  done <"$folder/sources"
}

# Prints the entries of the ConfigMap or Secret with the text $1. Template function $2 decodes its data.
entries_of() {
  [ -z "$1" ] || printf '%s\n' "$1" | query - "go-template=
    {{- range \$key, \$value := .data}}{{printf \"%s %q\\n\" \$key ($2 \$value)}}{{end}}
    {{- range \$key, \$value := .stringData}}{{printf \"%s %q\\n\" \$key \$value}}{{end}}"
}
