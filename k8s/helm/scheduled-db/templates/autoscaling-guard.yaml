# Argo CD renders the chart without cluster access, so the chart can't see that one of these values has changed. Updating
# this object fails instead, which ends the sync before it removes the StatefulSet's replicas or changes a selector.
apiVersion: v1
kind: ConfigMap
{{ include "scheduled-db.metadata" (list . "-autoscaling-guard") }}
    scheduled-db/guard: autoscaling
  annotations:
    argocd.argoproj.io/sync-wave: "-1"
    kubernetes.io/description: Before you delete this object, read "Enabling autoscaling later" in k8s/helm.md.
immutable: true
data:
  autoscaling.enabled: {{ quote .Values.autoscaling.enabled }}
  {{- include "scheduled-db.environment" . | nindent 2 }}
