# Leaves the user and group IDs of all pods to the platform, as OpenShift requires. List it after backups.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target:
      kind: StatefulSet|Deployment
      labelSelector: app.kubernetes.io/part-of=scheduled-db
    patch: |-
      apiVersion: apps/v1
      kind: Any
      metadata:
        name: any
      spec:
        template:
          spec:
            securityContext:
              runAsUser: null
              runAsGroup: null
              fsGroup: null
