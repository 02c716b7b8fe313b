# Makes ../backups, which must be listed first, archive the log continuously instead of making scheduled backups.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  # This patch has no target, so that rendering fails if ../backups is missing.
  - patch: |-
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: scheduled-db-backup
      spec:
        template:
          spec:
            containers:
              - name: backup
                env:
                  - {name: BACKUP_ARCHIVE_DAYS, value: "7"}
                resources:
                  # The storage holds five bases of a 1Gi volume. GKE Autopilot evicts a pod that exceeds its request.
                  requests: {cpu: 50m, memory: 192Mi, ephemeral-storage: 4Gi}
  - target: {kind: ConfigMap, name: scheduled-db-config}
    patch: |-
      - {op: add, path: /data/BACKUP_MAX_AGE, value: 5m}
