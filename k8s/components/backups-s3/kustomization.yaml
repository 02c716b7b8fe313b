# Makes ../backups, which must be listed first, use S3-compatible storage instead of a volume. The Secret
# scheduled-db-backups must contain BACKUP_DESTINATION and rclone's variables.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  # This patch has no target, so that rendering fails if ../backups is missing.
  - patch: |-
      apiVersion: v1
      kind: PersistentVolumeClaim
      metadata:
        name: scheduled-db-backup
      $patch: delete
  - target:
      kind: Deployment
      labelSelector: app=scheduled-db-backup
    patch: |-
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: any
      spec:
        template:
          spec:
            containers:
              - name: backup
                envFrom:
                  - secretRef:
                      name: scheduled-db-backups
                env:
                  - {name: BACKUP_DESTINATION, $patch: delete}
                volumeMounts:
                  - {mountPath: /backups, $patch: delete}
            volumes:
              - {name: backups, $patch: delete}
