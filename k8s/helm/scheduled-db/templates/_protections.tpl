{{/*
Keeps an upgrade from removing keys or TLS. A protection is the name of such a setting that is in effect. The overlays
follow the same rules in scripts/lib/deploy/protections.sh.
*/}}

{{/* Prints the protections as JSON. The argument is a list of the ConfigMap's data and the container's variables. */}}
{{- define "scheduled-db.protections" -}}
{{- $settings := first . | default dict | deepCopy -}}
{{- range last . }}{{ $_ := set $settings .name (ternary (.value | default "") "reference" (empty .valueFrom)) }}{{ end -}}
{{- if and $settings.ADMIN_KEY_FILE (not $settings.AUTH) }}{{ $_ := set $settings "AUTH" "required" }}{{ end -}}
{{- $found := list -}}
{{- range $name, $value := $settings -}}
{{- $isKey := regexMatch "^((ADMIN|SECRETS|SIGNING)_KEY_FILE|CLUSTER_TOKEN|TLS_(CERT|CA)_FILE|OIDC_ISSUER(S_FILE)?)$" $name -}}
{{- $isRequired := and (regexMatch "^(TLS_CLIENT_|METRICS_)?AUTH$" $name) (not (has (toString $value | trim | lower) (list "off" "optional"))) -}}
{{- if and $value (or $isKey $isRequired) }}{{ $found = append $found $name }}{{ end -}}
{{- end -}}
{{- toJson $found -}}
{{- end }}

{{- define "scheduled-db.installedProtections" -}}
{{- $name := include "scheduled-db.name" . -}}
{{- $pod := dig "spec" "template" dict (lookup "apps/v1" "StatefulSet" .Release.Namespace $name) -}}
{{- if and .Release.IsUpgrade (not $pod) }}{{ $pod = lookup "v1" "Pod" .Release.Namespace (print $name "-0") }}{{ end -}}
{{- $variables := list -}}
{{- range dig "spec" "containers" list $pod }}{{ if eq .name "scheduled-db" }}{{ $variables = .env }}{{ end }}{{ end -}}
{{- /* After `helm uninstall`, the generated Secret shows that the remaining volumes had keys. */ -}}
{{- if not $pod -}}
{{- if dig "metadata" "annotations" "helm.sh/hook" "" (lookup "v1" "Secret" .Release.Namespace (print $name "-secrets")) -}}
{{- if lookup "v1" "PersistentVolumeClaim" .Release.Namespace (printf "data-%s-0" $name) -}}
{{- $variables = list (dict "name" "ADMIN_KEY_FILE" "value" "reference") (dict "name" "CLUSTER_TOKEN" "value" "reference") -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- include "scheduled-db.protections" (list (lookup "v1" "ConfigMap" .Release.Namespace (print $name "-config")).data $variables) -}}
{{- end }}

{{- define "scheduled-db.checkProtections" -}}
{{- $variables := concat (include "scheduled-db.nodeVariables" . | fromYamlArray) (.Values.env | default list) -}}
{{- $wanted := include "scheduled-db.protections" (list (include "scheduled-db.settings" . | fromJson) $variables) | fromJsonArray -}}
{{- $removed := list -}}
{{- range include "scheduled-db.installedProtections" . | fromJsonArray -}}
{{- if not (has . $wanted) }}{{ $removed = append $removed . }}{{ end -}}
{{- end -}}
{{- range $removed -}}
{{- if not (has . ($.Values.allowRemoving | default list)) -}}
{{- fail (printf "these values would remove the security settings %s. Keep the installation's values, as --reset-then-reuse-values does or, to remove the settings, add --set 'allowRemoving={%[1]s}'" (join "," $removed)) -}}
{{- end -}}
{{- end -}}
{{- end }}
