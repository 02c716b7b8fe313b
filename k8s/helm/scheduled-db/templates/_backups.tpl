{{/* The labels of a backup resource. The argument is a list of the root context and the component. */}}
{{- define "scheduled-db.backupLabels" -}}
{{- $labels := include "scheduled-db.labels" (first .) | fromYaml -}}
{{- mergeOverwrite $labels (dict "app" "scheduled-db-backup" "app.kubernetes.io/component" (last .)) | toYaml -}}
{{- end }}

{{/* The metadata of a backup resource, with the same argument. */}}
{{- define "scheduled-db.backupMetadata" -}}
metadata:
  name: {{ include "scheduled-db.name" (first .) }}-backup
  namespace: {{ (first .).Release.Namespace | quote }}
  labels:
    {{- include "scheduled-db.backupLabels" . | nindent 4 }}
{{- end }}

{{/* The nodes' default BACKUP_MAX_AGE, or nothing. 25h suits every interval, so changing that restarts no node. */}}
{{- define "scheduled-db.backupMaxAge" -}}
{{- if .Values.backups.enabled }}{{ if .Values.backups.archiveDays }}5m{{ else }}25h{{ end }}{{ end -}}
{{- end }}

{{/* The backup pod's default resources. */}}
{{- define "scheduled-db.backupResources" -}}
{{- if .Values.backups.archiveDays }}
requests: {cpu: 50m, memory: 192Mi, ephemeral-storage: 4Gi}
{{- else }}
requests: {cpu: 10m, memory: 64Mi}
{{- end }}
limits: {cpu: 500m, memory: 512Mi}
{{- end }}
