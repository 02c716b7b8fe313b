{{/* Lists what a production installation still lacks, like scripts/lib/deploy/status.sh. */}}
{{- define "scheduled-db.missing" -}}
{{- $upgrade := printf "helm upgrade %s CHART --namespace %s --reset-then-reuse-values --set" .Release.Name .Release.Namespace -}}
{{- $create := printf "kubectl --namespace %s create secret generic" .Release.Namespace -}}
{{- if not .Values.backups.enabled }}

Missing: backups.
  {{ $upgrade }} backups.enabled=true,backups.archiveDays=7
{{- else if not .Values.backups.secretName }}

Missing: a bucket. The backups would be lost together with this Kubernetes cluster.
  {{ $create }} scheduled-db-backups --from-literal=BACKUP_DESTINATION=:s3:BUCKET --from-literal=RCLONE_S3_...  # see k8s/production.md
  {{ $upgrade }} backups.secretName=scheduled-db-backups
{{- end }}
{{- if not (or (.Values.alertmanager).secretName (.Values.prometheusRule).enabled) }}

Missing: a receiver for alerts. If your Prometheus has the rules and an Alertmanager, ignore this. Otherwise, see
"Monitoring" in k8s/helm.md, and run:
  {{ $create }} scheduled-db-alerts --from-literal=SLACK_WEBHOOK_URL=URL
  {{ $upgrade }} alertmanager.secretName=scheduled-db-alerts
{{- end }}
{{- if not (has "SECRETS_KEY_FILE" (include "scheduled-db.wantedProtections" . | fromJsonArray)) }}

Missing: the key for secrets. Jobs can't use stored credentials. Keep a copy of the key outside the cluster.
  [ -s secrets.key ] || openssl rand -hex 32 > secrets.key
  {{ $create }} scheduled-db-files --from-file=secrets.key
  {{ $upgrade }} files.SECRETS_KEY_FILE.secretName=scheduled-db-files,files.SECRETS_KEY_FILE.key=secrets.key
{{- end }}
{{- end }}
