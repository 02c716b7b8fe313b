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
{{- if $pod -}}
{{- include "scheduled-db.protections" (list (lookup "v1" "ConfigMap" .Release.Namespace (print $name "-config")).data $variables) -}}
{{- else -}}
{{- $recorded := dig "data" "settings" "" (lookup "v1" "ConfigMap" .Release.Namespace (print $name "-protections")) -}}
{{- $found := list -}}
{{- if $recorded -}}
{{- range (lookup "v1" "PersistentVolumeClaim" .Release.Namespace "").items -}}
{{- if regexMatch (printf "^data-%s-[0-9]+$" $name) .metadata.name }}{{ $found = splitList " " $recorded }}{{ end -}}
{{- end -}}
{{- end -}}
{{- toJson $found -}}
{{- end -}}
{{- end }}

{{- define "scheduled-db.wantedProtections" -}}
{{- $variables := concat (include "scheduled-db.nodeVariables" . | fromYamlArray) (.Values.env | default list) -}}
{{- include "scheduled-db.protections" (list (include "scheduled-db.settings" . | fromJson) $variables) -}}
{{- end }}

{{/* Prints the values for the network policy and the backups that an upgrade would turn off, separated by spaces. */}}
{{- define "scheduled-db.removedValues" -}}
{{- if .Release.IsUpgrade -}}
{{- $name := include "scheduled-db.name" . -}}
{{- $policy := lookup "networking.k8s.io/v1" "NetworkPolicy" .Release.Namespace (print $name "-netpol") -}}
{{- if and (include "scheduled-db.owns" (list . $policy)) (not .Values.networkPolicy) }} networkPolicy{{ end -}}
{{- $deployment := lookup "apps/v1" "Deployment" .Release.Namespace (print $name "-backup") -}}
{{- if include "scheduled-db.owns" (list . $deployment) -}}
{{- if not .Values.backups.enabled }} backups.enabled{{ else -}}
{{- $container := first $deployment.spec.template.spec.containers -}}
{{- if and $container.envFrom (not .Values.backups.secretName) }} backups.secretName{{ end -}}
{{- range $container.env -}}
{{- if and (eq .name "BACKUP_ARCHIVE_DAYS") (not $.Values.backups.archiveDays) }} backups.archiveDays{{ end -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end -}}
{{- end }}

{{- define "scheduled-db.checkProtections" -}}
{{- $installed := include "scheduled-db.installedProtections" . | fromJsonArray -}}
{{- $wanted := include "scheduled-db.wantedProtections" . | fromJsonArray -}}
{{- $removed := list -}}
{{- range $installed }}{{ if not (has . $wanted) }}{{ $removed = append $removed . }}{{ end }}{{ end -}}
{{- range $removed -}}
{{- if not (has . ($.Values.allowRemoving | default list)) -}}
{{- $advice := ternary "Keep the installation's values, as --reset-then-reuse-values does" "Its volumes still exist, so use the earlier installation's values" $.Release.IsUpgrade -}}
{{- fail (printf "these values would remove %s from %s. %s or, to remove the settings, add --set 'allowRemoving={%[1]s}'" (join "," $removed) (include "scheduled-db.name" $) $advice) -}}
{{- end -}}
{{- end -}}

{{- if and (ne (has "TLS_CA_FILE" $installed) (has "TLS_CA_FILE" $wanted)) (not .Values.maintenance) -}}
{{- $name := include "scheduled-db.name" . -}}
{{- if gt (dig "spec" "replicas" 0 (lookup "apps/v1" "StatefulSet" .Release.Namespace $name) | int) 1 -}}
{{- fail (printf "these values turn node TLS on or off, but nodes with and without it can't communicate. Scale %s to zero first; see \"Stopping all nodes\" in k8s/operating.md" $name) -}}
{{- end -}}
{{- end -}}
{{- end }}
