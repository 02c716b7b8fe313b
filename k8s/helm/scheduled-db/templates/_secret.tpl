{{/* The name of the Secret with the cluster token and the administrator's key, or nothing. */}}
{{- define "scheduled-db.secretName" -}}
{{- if .Values.secretName }}{{ .Values.secretName }}{{ else if .Values.apiKeys }}{{ include "scheduled-db.name" . }}-secrets{{ end -}}
{{- end }}

{{/* Prints "true" if the chart has to create that Secret. */}}
{{- define "scheduled-db.generatesSecret" -}}
{{- if and .Values.apiKeys (not .Values.secretName) -}}
{{- if not (lookup "v1" "Secret" .Release.Namespace (include "scheduled-db.secretName" .)) }}true{{ end -}}
{{- end -}}
{{- end }}

{{/*
Prints the values of the Secret scheduled-db-secrets as JSON: `token`, and `key` or the name of the `ignored` one.
A node's minimum length also excludes your-secret-key, the placeholder in published instructions.
*/}}
{{- define "scheduled-db.preparedValues" -}}
{{- $data := (lookup "v1" "Secret" .Release.Namespace "scheduled-db-secrets").data | default dict -}}
{{- $prepared := dict "token" (get $data "CLUSTER_TOKEN" | b64dec) -}}
{{- $name := ternary "ADMIN_KEY" "api-key" (hasKey $data "ADMIN_KEY") -}}
{{- with get $data $name | b64dec | trim -}}
{{- if regexMatch "^[!\"$-~][!-~]{19,511}$" . }}{{ $_ := set $prepared "key" . }}{{ else }}{{ $_ := set $prepared "ignored" $name }}{{ end -}}
{{- end -}}
{{- toJson $prepared -}}
{{- end }}

{{/* Rejects a new token that the running nodes wouldn't accept, or that the next rendering would replace. */}}
{{- define "scheduled-db.checkNewSecret" -}}
{{- if not (include "scheduled-db.hasClusterAccess" .) -}}
{{- fail "apiKeys is true, so secretName must name a Secret with ADMIN_KEY and CLUSTER_TOKEN. The chart generates one only with cluster access, which Argo CD lacks; for a preview, add --dry-run=server" -}}
{{- end -}}
{{- $name := include "scheduled-db.name" . -}}
{{- if dig "spec" "replicas" 0 (lookup "apps/v1" "StatefulSet" .Release.Namespace $name) -}}
{{- if has "CLUSTER_TOKEN" (include "scheduled-db.installedProtections" . | fromJsonArray) -}}
{{- fail (printf "secretName is empty and there is no Secret %s-secrets, but the nodes use a cluster token, and a new one would split the cluster; set secretName, or restore that Secret" $name) -}}
{{- else if ne (get (include "scheduled-db.effectiveSettings" . | fromJson) "CLUSTER_TOKEN_ALSO") "none" -}}
{{- fail "the nodes are running without a cluster token, so settings.CLUSTER_TOKEN_ALSO must be none; see \"Enabling API keys later\" in k8s/helm.md" -}}
{{- end -}}
{{- end -}}
{{- end }}
