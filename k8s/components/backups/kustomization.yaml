# Makes scheduled backups to a volume. List it before secrets, api-keys and certificates, which configure its pod.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - deployment.yaml
  - volume.yaml
  # The ConfigMap with the scripts, which the chart shares.
  - ../../helm/scheduled-db/backups
patches:
  # Raises an alert even if the backup pod never starts.
  - target: {kind: ConfigMap, name: scheduled-db-config}
    patch: |-
      - {op: add, path: /data/BACKUP_MAX_AGE, value: 25h}
# Uses the nodes' image, even if the overlay below has already changed it.
replacements:
  - source: {kind: StatefulSet, fieldPath: spec.template.spec.containers.0.image}
    targets:
      - select: {kind: Deployment, name: scheduled-db-backup}
        fieldPaths: [spec.template.spec.containers.0.image]
configurations:
  - names.yaml
