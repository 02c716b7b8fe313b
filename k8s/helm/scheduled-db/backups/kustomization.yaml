# Provides the scripts to components/backups. They are here because a chart can read only its own files.
apiVersion: kustomize.config.k8s.io/v1beta1
kind: Kustomization
configMapGenerator:
  - name: scheduled-db-backup
    files: [archive.sh, backups.sh]
    options:
      labels:
        app: scheduled-db-backup
        app.kubernetes.io/name: scheduled-db
        app.kubernetes.io/component: backup
        app.kubernetes.io/part-of: scheduled-db
