{{/*
`helm upgrade --reuse-values` replaces values.yaml with that of the installed chart. A value that chart 1.1 lacks can
therefore be absent, so the templates must supply its default.
*/}}

{{/* The name of the StatefulSet, and the prefix of all other names. */}}
{{- define "scheduled-db.name" -}}
{{- $name := ternary .Release.Name (printf "%s-scheduled-db" .Release.Name) (hasSuffix "scheduled-db" .Release.Name) -}}
{{- $name = .Values.fullnameOverride | default $name -}}
{{- if gt (len $name) 45 -}}
{{- fail (printf "the release name %q is too long: %q must have at most 45 characters" .Release.Name $name) -}}
{{- end -}}
{{- $name -}}
{{- end }}

{{- define "scheduled-db.environment" -}}
environment: {{ .Values.environment | default .Values.fullnameOverride | default .Release.Name | quote }}
{{- end }}

{{- define "scheduled-db.selector" -}}
app: scheduled-db
{{ include "scheduled-db.environment" . }}
{{- end }}

{{- define "scheduled-db.labels" -}}
{{ include "scheduled-db.selector" . }}
app.kubernetes.io/name: scheduled-db
app.kubernetes.io/instance: {{ .Release.Name | quote }}
app.kubernetes.io/component: server
app.kubernetes.io/part-of: scheduled-db
app.kubernetes.io/managed-by: {{ .Release.Service }}
{{- end }}

{{/* The metadata of a resource. The argument is a list of the root context and the name's suffix. */}}
{{- define "scheduled-db.metadata" -}}
{{- $root := first . -}}
metadata:
  name: {{ include "scheduled-db.name" $root }}{{ last . }}
  namespace: {{ $root.Release.Namespace | quote }}
  labels:
    {{- include "scheduled-db.labels" $root | nindent 4 }}
{{- end }}

{{- define "scheduled-db.image" -}}
{{ .Values.image.repository }}:{{ .Values.image.tag | default .Chart.AppVersion }}
{{- end }}

{{/* The ConfigMap's data. */}}
{{- define "scheduled-db.settings" -}}
{{- $fixed := dict "DISCOVERY_STRATEGY" "kubernetes" "RAFT_PORT" "7000" "HTTP_PORT" "8080" "DATA_DIR" "/data" -}}
{{- range $name, $_ := $fixed -}}
{{- if hasKey $.Values.settings $name }}{{ fail (printf "settings.%s can't be set: the chart depends on it" $name) }}{{ end -}}
{{- end -}}
{{- $defaults := dict "BOOTSTRAP_EXPECT" .Values.replicas -}}
{{- range $name, $value := mergeOverwrite $defaults .Values.settings $fixed }}
{{- /* Helm reads numbers as floats, and would print a million as 1e+06. */}}
{{ $name }}: {{ ternary (int64 $value) $value (kindIs "float64" $value) | quote }}
{{- end }}
{{- end }}
