# Provides the script to components/backups. The script is here because a chart can read only its own files.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
configMapGenerator:
  - name: scheduled-db-backup
    files: [backups.sh]
    options:
      labels:
        app: scheduled-db-backup
        app.kubernetes.io/name: scheduled-db
        app.kubernetes.io/component: backup
        app.kubernetes.io/part-of: scheduled-db
