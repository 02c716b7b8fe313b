apiVersion: v1
kind: ConfigMap
{{ include "scheduled-db.metadata" (list . "-config") }}
data:
  {{- include "scheduled-db.settings" . | fromJson | toYaml | nindent 2 }}
{{- /* `helm template` and parent charts don't show NOTES.txt. */}}
{{- include "scheduled-db.settingWarnings" . | replace "\n" "\n# " }}
