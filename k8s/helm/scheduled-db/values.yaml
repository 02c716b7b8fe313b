# The defaults match the production overlay without its monitoring stack.
image:
  repository: scheduled-db
  # The default is that of the production overlay. An empty tag means "v" and the chart's appVersion.
  tag: v1.0.0
  pullPolicy: IfNotPresent
  pullSecrets: []

# The value of the label `environment`, which is part of every selector. Defaults to the release name.
environment: ""

# The number of nodes. With autoscaling, it is the minimum.
replicas: 3

autoscaling:
  # Can't be changed after the installation. To fix the size of the cluster, set maxReplicas to replicas.
  enabled: true
  maxReplicas: 7
  # In percent of the CPU request. 250 is half of the default limit.
  cpuUtilization: 250

resources:
  requests: {cpu: 200m, memory: 256Mi}
  limits: {cpu: 1000m, memory: 1Gi}

# Can't be changed after the installation.
storage:
  size: 1Gi
  # Defaults to the cluster's default StorageClass.
  className: ""

# Settings of the server; `scheduled-db --help` lists them. A change restarts the pods.
settings:
  SLOT_GAP: 10s
  SHUTDOWN_TIMEOUT: 20s
  LOG_LEVEL: warn
  LOG_FORMAT: json

# Further environment variables, such as those from a Secret, in the syntax of a container's `env`.
env: []

# The name of a Secret with CLUSTER_TOKEN, and with ADMIN_KEY if apiKeys is true.
secretName: ""
apiKeys: false

# The name of a Secret with tls.crt, tls.key and ca.crt. Enables TLS for clients and between nodes.
certificatesSecretName: ""

networkPolicy: false

ingress:
  # Setting a host name enables the Ingress.
  host: ""
  secretName: scheduled-db-tls
  className: ""
  annotations: {}

backups:
  enabled: false
  # A divisor of 24.
  intervalHours: 24
  # The hour, in UTC, from which the intervals are counted.
  hour: 2
  # The number of backups to keep.
  keep: 14
  # The name of a Secret with BACKUP_DESTINATION and rclone's variables. Without it, backups are stored on a volume.
  secretName: ""
  storage:
    size: 16Gi
    className: ""
  rcloneImage: rclone/rclone:1.73.3

podAnnotations: {}
nodeSelector: {}
tolerations: []
priorityClassName: ""
