# Removes the HorizontalPodAutoscaler, so that the cluster keeps the overlay's number of nodes. An apply doesn't delete
# one that is already installed.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target:
      kind: HorizontalPodAutoscaler
      labelSelector: app=scheduled-db
    patch: |-
      apiVersion: autoscaling/v2
      kind: HorizontalPodAutoscaler
      metadata:
        name: any
      $patch: delete
  - target:
      kind: StatefulSet
      labelSelector: app=scheduled-db
    patch: |-
      # Fails after ../gitops, because nothing would start more than one node.
      - {op: move, from: /spec/replicas, path: /spec/replicas}
