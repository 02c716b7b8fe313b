# Makes scheduled backups to a volume. List it before secrets, api-keys and certificates, which configure its pod.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - deployment.yaml
  - volume.yaml
  # The ConfigMap with backups.sh, which the chart shares.
  - ../../helm/scheduled-db/backups
# Uses the nodes' image, even if the overlay below has already changed it.
replacements:
  - source: {kind: StatefulSet, fieldPath: spec.template.spec.containers.0.image}
    targets:
      - select: {kind: Deployment, name: scheduled-db-backup}
        fieldPaths: [spec.template.spec.containers.0.image]
configurations:
  - names.yaml
