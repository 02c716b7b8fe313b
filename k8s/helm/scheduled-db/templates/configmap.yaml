apiVersion: v1
kind: ConfigMap
{{ include "scheduled-db.metadata" (list . "-config") }}
data:
  {{- include "scheduled-db.settings" . | trim | nindent 2 }}
