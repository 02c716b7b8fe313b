# The minimum permissions that discovery needs. See modules/discovery/README.md.
apiVersion: v1
kind: ServiceAccount
metadata:
  name: scheduled-db
---
apiVersion: rbac.authorization.k8s.io/v1
kind: Role
metadata:
  name: scheduled-db
rules:
  # To find the other nodes. RBAC can't restrict a list to the slices of one Service.
  - apiGroups: [discovery.k8s.io]
    resources: [endpointslices]
    verbs: [list, watch]
  # To read the desired number of nodes.
  - apiGroups: [apps]
    resources: [statefulsets]
    resourceNames: [scheduled-db]
    verbs: [get]
---
apiVersion: rbac.authorization.k8s.io/v1
kind: RoleBinding
metadata:
  name: scheduled-db
roleRef:
  apiGroup: rbac.authorization.k8s.io
  kind: Role
  name: scheduled-db
subjects:
  - kind: ServiceAccount
    name: scheduled-db
