# A production installation that needs no prepared Secret, like overlays/secure. See k8s/helm.md.
apiKeys: true
networkPolicy: true
backups:
  enabled: true
  archiveDays: 7
