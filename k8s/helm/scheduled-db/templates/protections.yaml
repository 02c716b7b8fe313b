{{- /* Only a rendering with cluster access can read this record. */}}
{{- if include "scheduled-db.hasClusterAccess" . }}
# As a hook, this record of the security settings outlives the release, like the volumes that it describes.
apiVersion: v1
kind: ConfigMap
metadata:
  name: {{ include "scheduled-db.name" . }}-protections
  namespace: {{ quote .Release.Namespace }}
  annotations:
    helm.sh/hook: pre-install,pre-upgrade,pre-rollback
data:
  settings: {{ include "scheduled-db.wantedProtections" . | fromJsonArray | join " " | quote }}
{{- end }}
