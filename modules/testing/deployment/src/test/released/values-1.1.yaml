image:
  repository: scheduled-db
  tag: v1.0.0
  pullPolicy: IfNotPresent
  pullSecrets: []
environment: ""
replicas: 3
autoscaling:
  enabled: true
  maxReplicas: 7
  cpuUtilization: 250
resources:
  requests: {cpu: 200m, memory: 256Mi}
  limits: {cpu: 1000m, memory: 1Gi}
storage:
  size: 1Gi
  className: ""
settings:
  SLOT_GAP: 10s
  SHUTDOWN_TIMEOUT: 20s
  LOG_LEVEL: warn
  LOG_FORMAT: json
env: []
secretName: ""
apiKeys: false
certificatesSecretName: ""
networkPolicy: false
ingress:
  host: ""
  secretName: scheduled-db-tls
  className: ""
  annotations: {}
backups:
  enabled: false
  intervalHours: 24
  hour: 2
  keep: 14
  secretName: ""
  storage:
    size: 16Gi
    className: ""
  rcloneImage: rclone/rclone:1.73.3
podAnnotations: {}
nodeSelector: {}
tolerations: []
priorityClassName: ""
