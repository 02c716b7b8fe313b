{{- if include "scheduled-db.generatesSecret" . }}
{{- include "scheduled-db.checkNewSecret" . }}
{{- $prepared := include "scheduled-db.preparedValues" . | fromJson }}
# As a hook, the Secret isn't part of the release, so no upgrade, rollback or uninstallation changes the keys.
apiVersion: v1
kind: Secret
{{ include "scheduled-db.metadata" (list . "-secrets") }}
  annotations:
    helm.sh/hook: pre-install,pre-upgrade
data:
  ADMIN_KEY: {{ $prepared.key | default (randAlphaNum 48) | b64enc | quote }}
  CLUSTER_TOKEN: {{ $prepared.token | default (randAlphaNum 48) | b64enc | quote }}
{{- end }}
