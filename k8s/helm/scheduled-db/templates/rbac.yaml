{{- $account := include "scheduled-db.nodeAccount" . | fromJson }}
{{ include "scheduled-db.serviceAccount" (list . $account (include "scheduled-db.labels" .)) }}
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
{{ include "scheduled-db.metadata" (list . "") }}
rules:
  - apiGroups: [discovery.k8s.io]
    resources: [endpointslices]
    verbs: [list, watch]
  - apiGroups: [apps]
    resources: [statefulsets]
    resourceNames: [{{ include "scheduled-db.name" . }}]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
{{ include "scheduled-db.metadata" (list . "") }}
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: {{ include "scheduled-db.name" . }}
subjects:
  - kind: ServiceAccount
    name: {{ required "serviceAccount.create is false, so serviceAccount.name must name an account" $account.name | quote }}
    namespace: {{ .Release.Namespace | quote }}
