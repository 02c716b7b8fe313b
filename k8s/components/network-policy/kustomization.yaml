# Restricts incoming connections to the nodes. Outgoing connections are unrestricted, because jobs can call any address,
# and the nodes need to reach DNS, the API server and each other.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - network-policy.yaml
