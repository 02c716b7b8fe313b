# For the first rollout of ../api-keys in a running cluster. Updated nodes still accept the nodes that have no token
# yet, and the clients that have no key yet. Remove it once all clients have keys.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - patch: |-
      apiVersion: v1
      kind: ConfigMap
      metadata:
        name: scheduled-db-config
      data:
        AUTH: optional
        CLUSTER_TOKEN_ALSO: none
