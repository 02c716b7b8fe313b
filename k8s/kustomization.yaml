# `kubectl apply -k k8s` deploys the production overlay.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
resources:
  - overlays/production
