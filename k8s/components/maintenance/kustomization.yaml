# Starts the pods with their settings and volumes but without a node, for `scheduled-db recover` and `scheduled-db
# restore`.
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
                command: [sh, -c, "trap exit TERM; sleep infinity & wait"]
                startupProbe: null
                livenessProbe: null
                readinessProbe: null
                lifecycle: null
