# Reads CLUSTER_TOKEN from the Secret scheduled-db-secrets, which you create manually, so its name has no prefix. If the
# Secret or the key is missing, no pod starts, rather than forming a cluster that anyone could join.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target:
      kind: StatefulSet
      labelSelector: app=scheduled-db
    patch: |-
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: any
      spec:
        template:
          spec:
            containers:
              - name: scheduled-db
                env:
                  - name: CLUSTER_TOKEN
                    valueFrom:
                      secretKeyRef:
                        name: scheduled-db-secrets
                        key: CLUSTER_TOKEN
                  # Exists only while the token is being changed.
                  - name: CLUSTER_TOKEN_ALSO
                    valueFrom:
                      secretKeyRef:
                        name: scheduled-db-secrets
                        key: CLUSTER_TOKEN_ALSO
                        optional: true
  - target:
      kind: Deployment
      labelSelector: app=scheduled-db-backup
    patch: |-
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: any
      spec:
        template:
          spec:
            containers:
              - name: backup
                env:
                  - name: CLUSTER_TOKEN
                    valueFrom:
                      secretKeyRef:
                        name: scheduled-db-secrets
                        key: CLUSTER_TOKEN
