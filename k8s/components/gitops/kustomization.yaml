# Leaves the number of replicas to the HorizontalPodAutoscaler, so that a sync never reverts it. Use it in an overlay on
# top of staging or production. In an existing installation, run `scripts/deploy release-replicas` first: otherwise
# Kubernetes resets the removed field to one replica, and the other nodes leave the cluster and empty their volumes.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target:
      kind: StatefulSet
      labelSelector: app=scheduled-db
    patch: |-
      # Fails in staging or production themselves, whose `replicas:` would silently add the field again. They set this
      # label only after their components.
      - {op: move, from: /metadata/labels/environment, path: /metadata/labels/environment}
      - {op: remove, path: /spec/replicas}
