{{/* Validates the value `settings`, and prints the ConfigMap's data as JSON. */}}
{{- define "scheduled-db.settings" -}}
{{- $fixed := dict "DISCOVERY_STRATEGY" "kubernetes" "RAFT_PORT" "7000" "HTTP_PORT" "8080" "DATA_DIR" "/data" -}}
{{- $switches := (.Files.Get "known-settings.yaml" | fromYaml).switches -}}
{{- $data := dict "BOOTSTRAP_EXPECT" (toString .Values.replicas) -}}
{{- with include "scheduled-db.backupMaxAge" . }}{{ $_ := set $data "BACKUP_MAX_AGE" . }}{{ end -}}
{{- range $name, $value := .Values.settings -}}
{{- if hasKey $fixed $name }}{{ fail (printf "settings.%s can't be set: the chart depends on it" $name) }}{{ end -}}
{{- if and (kindIs "bool" $value) (hasKey $switches $name) -}}
{{- $value = ternary "on" "off" $value -}}
{{- if not (has $value (splitList ", " (get $switches $name))) -}}
{{- fail (printf "settings.%s is true or on, but must be one of %s" $name (get $switches $name)) -}}
{{- end -}}
{{- end -}}
{{- if not (kindIs "invalid" $value) }}{{ $_ := set $data $name (include "scheduled-db.text" $value) }}{{ end -}}
{{- end -}}
{{- merge $data $fixed | toJson -}}
{{- end }}

{{/* Prints `settings` and the literal values of `env` as JSON, in lowercase for comparisons. */}}
{{- define "scheduled-db.effectiveSettings" -}}
{{- $all := include "scheduled-db.settings" . | fromJson -}}
{{- range .Values.env }}{{ $_ := set $all .name (.value | default "") }}{{ end -}}
{{- range $name, $value := $all }}{{ $_ := set $all $name (toString $value | trim | lower) }}{{ end -}}
{{- toJson $all -}}
{{- end }}

{{/* Prints "true", or nothing. */}}
{{- define "scheduled-db.requiresClientCertificates" -}}
{{- if eq (get (include "scheduled-db.effectiveSettings" . | fromJson) "TLS_CLIENT_AUTH") "required" -}}
{{- $_ := required "TLS_CLIENT_AUTH is required, so certificatesSecretName must name the nodes' certificate" .Values.certificatesSecretName -}}
true
{{- end -}}
{{- end }}

{{/* Prints one warning per line. They aren't errors, because chart 1.1 accepted these values. */}}
{{- define "scheduled-db.settingWarnings" -}}
{{- $known := .Files.Get "known-settings.yaml" | fromYaml -}}
{{- $names := concat $known.others $known.variables (keys $known.switches (.Files.Get "file-settings.yaml" | fromYaml)) -}}
{{- $overridden := list -}}
{{- range include "scheduled-db.nodeVariables" . | fromYamlArray }}{{ $overridden = append $overridden .name }}{{ end -}}
{{- range $name, $_ := include "scheduled-db.settings" . | fromJson -}}
{{- if has $name $overridden }}
WARNING: settings.{{ $name }} has no effect, because the chart sets that variable. Remove it.
{{- else if not (has $name $names) }}
WARNING: settings.{{ $name }} isn't a setting that `scheduled-db help settings` lists. Correct it, or move it to env.
{{- end -}}
{{- end -}}
{{- $settings := include "scheduled-db.effectiveSettings" . | fromJson -}}
{{- $advice := "To end the transition, upgrade with --reset-then-reuse-values --set settings.%s=null." -}}
{{- if eq (get $settings "AUTH") "optional" }}
WARNING: AUTH is optional, so clients need no API key. {{ printf $advice "AUTH" }}
{{- end -}}
{{- if eq (get $settings "CLUSTER_TOKEN_ALSO") "none" }}
WARNING: CLUSTER_TOKEN_ALSO is none, so nodes need no token. {{ printf $advice "CLUSTER_TOKEN_ALSO" }}
{{- end -}}
{{- end }}
