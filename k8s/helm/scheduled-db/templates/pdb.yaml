apiVersion: policy/v1
kind: PodDisruptionBudget
{{ include "scheduled-db.metadata" (list . "-pdb") }}
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      {{- include "scheduled-db.selector" . | nindent 6 }}
