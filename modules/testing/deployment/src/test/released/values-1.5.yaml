image:
  repository: scheduled-db
  tag: ""
  pullPolicy: IfNotPresent
  pullSecrets: []
enabled: true
fullnameOverride: ""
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
terminationGracePeriodSeconds: 0
env: []
files: {}
secretName: ""
apiKeys: false
certificatesSecretName: ""
allowRemoving: []
networkPolicy: false
serviceMonitor:
  enabled: false
  labels: {}
  endpoint: {}
prometheusRule:
  enabled: false
  labels: {}
alertmanager:
  secretName: ""
  image: ""
grafanaDashboard:
  enabled: false
  labels: {}
service:
  type: ClusterIP
  annotations: {}
  loadBalancerSourceRanges: []
httpRoute:
  parentRefs: []
  hostnames: []
  annotations: {}
ingress:
  host: ""
  secretName: scheduled-db-tls
  className: ""
  annotations: {}
backups:
  enabled: false
  archiveDays: 0
  intervalHours: 24
  hour: 2
  keep: 14
  secretName: ""
  storage:
    size: 16Gi
    className: ""
  resources: {}
  rcloneImage: rclone/rclone:1.75.2
  serviceAccount:
    create: false
    name: ""
    annotations: {}
  podAnnotations: {}
  extraVolumes: []
  extraVolumeMounts: []
maintenance: false
serviceAccount:
  create: true
  name: ""
  annotations: {}
assignedUid: false
podSecurityContext: {}
securityContext: {}
podLabels: {}
nodeSelector: {}
tolerations: []
podAnnotations: {}
priorityClassName: ""
affinity: {}
topologySpreadConstraints: []
extraVolumes: []
extraVolumeMounts: []
