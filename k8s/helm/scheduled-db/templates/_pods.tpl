{{/* Replaces the fields of the first map with those of the second, where null removes one. Prints JSON. */}}
{{- define "scheduled-db.override" -}}
{{- $result := first . -}}
{{- range $field, $value := last . -}}
{{- $result = ternary (omit $result $field) (set $result $field $value) (kindIs "invalid" $value) -}}
{{- end -}}
{{- toJson $result -}}
{{- end }}

{{/* Like scheduled-db.override, but prints YAML whose values are all strings. */}}
{{- define "scheduled-db.annotations" -}}
{{- $all := include "scheduled-db.override" . | fromJson -}}
{{- range $name, $value := $all }}{{ $_ := set $all $name (include "scheduled-db.text" $value) }}{{ end -}}
{{- toYaml $all -}}
{{- end }}

{{- define "scheduled-db.podSecurityContext" -}}
{{- $defaults := dict "runAsNonRoot" true "fsGroupChangePolicy" "OnRootMismatch" "seccompProfile" (dict "type" "RuntimeDefault") -}}
{{- if not .Values.assignedUid -}}
{{- $defaults = merge $defaults (dict "runAsUser" 65534 "runAsGroup" 65534 "fsGroup" 65534) -}}
{{- end -}}
{{- include "scheduled-db.override" (list $defaults .Values.podSecurityContext) -}}
{{- end }}

{{- define "scheduled-db.securityContext" -}}
{{- $defaults := dict "allowPrivilegeEscalation" false "readOnlyRootFilesystem" true "capabilities" (dict "drop" (list "ALL")) -}}
{{- include "scheduled-db.override" (list $defaults .Values.securityContext) -}}
{{- end }}

{{- define "scheduled-db.defaultAffinity" -}}
podAntiAffinity:
  preferredDuringSchedulingIgnoredDuringExecution:
    - weight: 100
      podAffinityTerm:
        topologyKey: kubernetes.io/hostname
        labelSelector:
          matchLabels:
            {{- include "scheduled-db.selector" . | nindent 12 }}
    - weight: 100
      podAffinityTerm:
        topologyKey: topology.kubernetes.io/zone
        labelSelector:
          matchLabels:
            {{- include "scheduled-db.selector" . | nindent 12 }}
          matchExpressions:
            - {key: apps.kubernetes.io/pod-index, operator: In, values: ["0", "1", "2"]}
{{- end }}

{{/* Adds podLabels to a pod's own labels. The argument is a list of the root context and those labels as a map. */}}
{{- define "scheduled-db.podLabels" -}}
{{- $labels := last . -}}
{{- range $name, $value := (first .).Values.podLabels -}}
{{- if hasKey $labels $name }}{{ fail (printf "podLabels.%s can't be set: the chart sets it to %q" $name (get $labels $name)) }}{{ end -}}
{{- $_ := set $labels $name $value -}}
{{- end -}}
{{- toYaml $labels -}}
{{- end }}

{{/* Prints a service account's values as JSON. The argument is a list of their path, the values and their defaults. */}}
{{- define "scheduled-db.account" -}}
{{- $account := index . 1 | default dict -}}
{{- $create := dig "create" (last .).create $account -}}
{{- if and $account.annotations (not $create) -}}
{{- fail (printf "%s.annotations is set, so %s.create must be true" (first .) (first .)) -}}
{{- end -}}
{{- $name := $account.name | default (ternary (last .).name "" $create) -}}
{{- dict "create" $create "name" $name "annotations" $account.annotations | toJson -}}
{{- end }}

{{- define "scheduled-db.nodeAccount" -}}
{{- $defaults := dict "create" true "name" (include "scheduled-db.name" .) -}}
{{- include "scheduled-db.account" (list "serviceAccount" .Values.serviceAccount $defaults) -}}
{{- end }}

{{/* The ServiceAccount, if the chart creates it. The argument is a list of the root context, the account and its labels. */}}
{{- define "scheduled-db.serviceAccount" -}}
{{- $account := index . 1 -}}
{{- if $account.create -}}
apiVersion: v1
kind: ServiceAccount
metadata:
  name: {{ quote $account.name }}
  namespace: {{ (first .).Release.Namespace | quote }}
  labels:
    {{- last . | nindent 4 }}
  {{- with $account.annotations }}
  annotations: {{ toJson . }}
  {{- end }}
---
{{- end -}}
{{- end }}
