{{/*
`helm upgrade --reuse-values` replaces values.yaml with that of the installed chart. A value that chart 1.5 lacks can
therefore be absent, so the templates must supply its default.
*/}}

{{/* Ignores a subchart's alias, because chart 1.1 did, and another name is another cluster. */}}
{{- define "scheduled-db.defaultName" -}}
{{- ternary .Release.Name (printf "%s-scheduled-db" .Release.Name) (hasSuffix "scheduled-db" .Release.Name) -}}
{{- end }}

{{/* The name of the StatefulSet, and the prefix of all other names. */}}
{{- define "scheduled-db.name" -}}
{{- $name := .Values.fullnameOverride | default (include "scheduled-db.defaultName" .) -}}
{{- if gt (len $name) 45 -}}
{{- fail (printf "the release name %q is too long: %q must have at most 45 characters" .Release.Name $name) -}}
{{- end -}}
{{- $name -}}
{{- end }}

{{- define "scheduled-db.environment" -}}
{{- $name := include "scheduled-db.name" . -}}
{{- $default := ternary .Release.Name $name (eq $name (include "scheduled-db.defaultName" .)) -}}
environment: {{ .Values.environment | default $default | quote }}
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

{{/* Adds global.imageRegistry to an image that names no registry. The argument is a list of the root context and the image. */}}
{{- define "scheduled-db.withRegistry" -}}
{{- $registry := get ((first .).Values.global | default dict) "imageRegistry" -}}
{{- if and $registry (not (regexMatch "^(localhost|[^/]*[.:][^/]*)/" (last .))) }}{{ trimSuffix "/" $registry }}/{{ end -}}
{{- last . -}}
{{- end }}

{{- define "scheduled-db.image" -}}
{{- $image := printf "%s:%s" (include "scheduled-db.withRegistry" (list . .Values.image.repository)) (.Values.image.tag | default .Chart.AppVersion) }}
{{- if not (regexMatch "^([^/@]+/)?[^/:@][^:@]*(:[^/:@]+)?(@[a-z0-9]+:[^/:@]+)?$" $image) }}
{{- fail (printf "image.repository and image.tag give the invalid image %s; expected a name without a tag, and TAG or TAG@sha256:DIGEST" $image) }}
{{- end }}
{{- $image }}
{{- end }}

{{/* Prints a scalar as it was written. Helm reads numbers as floats, and would print a million as 1e+06. */}}
{{- define "scheduled-db.text" -}}
{{- if kindIs "string" . }}{{ . }}{{ else }}{{ toJson . }}{{ end -}}
{{- end }}
