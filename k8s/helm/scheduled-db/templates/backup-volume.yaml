{{- if and .Values.backups.enabled (not .Values.backups.secretName) }}
apiVersion: v1
kind: PersistentVolumeClaim
{{ include "scheduled-db.backupMetadata" (list . "backup-volume") }}
  annotations:
    argocd.argoproj.io/sync-options: Prune=false,Delete=false
    helm.sh/resource-policy: keep
    kustomize.toolkit.fluxcd.io/prune: disabled
spec:
  {{- with .Values.backups.storage.className }}
  storageClassName: {{ quote . }}
  {{- end }}
  accessModes: [ReadWriteOnce]
  resources:
    requests:
      storage: {{ quote .Values.backups.storage.size }}
{{- end }}
