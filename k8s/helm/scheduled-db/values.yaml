# The defaults match the production overlay without its monitoring stack. They require no API key; for production, add
# values-secure.yaml.
image:
  # global.imageRegistry is prepended to this and to the other images, unless they name a registry.
  repository: scheduled-db
  # Defaults to the chart's appVersion, which is also the tag of `scripts/container build`. Set it, so that changing
  # another value with a newer chart keeps the image.
  tag: ""
  pullPolicy: IfNotPresent
  pullSecrets: []

# Only for the `condition` of a parent chart.
enabled: true

# The name of the StatefulSet, and the prefix of all other names. Defaults to RELEASE-scheduled-db. Don't change it after
# the installation: another name is another cluster, with empty volumes.
fullnameOverride: ""

# The value of the label `environment`, which is part of every selector. It must be unique in the namespace, and can't be
# changed after the installation. Defaults to the release name, or to fullnameOverride if that changes the name.
environment: ""

# The number of nodes. With autoscaling, it is the minimum.
replicas: 3

autoscaling:
  # Before you change this in an existing installation, follow "Enabling autoscaling later" in k8s/helm.md. Otherwise,
  # applying the output of `helm template` shrinks the cluster to one node. Helm and Argo CD reject the change.
  # To fix the size of the cluster, set maxReplicas to replicas instead.
  enabled: true
  maxReplicas: 7
  # In percent of the CPU request. 500 is half of the default limit; adjust it if you change `resources`.
  cpuUtilization: 500

# With a limit of one CPU or less, a node runs without the JVM's optimizing compiler, and is slower.
resources:
  requests: {cpu: 200m, memory: 256Mi}
  limits: {cpu: 2000m, memory: 1Gi}

# To change the size after the installation, follow "Enlarging the volumes" in k8s/helm.md. The class can't be changed.
storage:
  size: 1Gi
  # Defaults to the cluster's default StorageClass.
  className: ""

# Settings of the server; `scheduled-db help settings` lists them. A change restarts the pods.
settings:
  SLOT_GAP: 10s
  SHUTDOWN_TIMEOUT: 20s
  LOG_LEVEL: warn
  LOG_FORMAT: json

# The time that a node has to stop. 0 means SHUTDOWN_TIMEOUT plus 120 seconds.
terminationGracePeriodSeconds: 0

# Further environment variables, such as those from a Secret, in the syntax of a container's `env`.
env: []

# The settings that name a file, each with the Secret or ConfigMap that holds the file. For example:
#   SECRETS_KEY_FILE: {secretName: scheduled-db-files, key: secrets.key}
#   ROLES_FILE: {configMapName: scheduled-db-files, key: roles.json}
# The administrator's key and the nodes' certificates have their own values below.
files: {}

# The name of a Secret with CLUSTER_TOKEN, and with ADMIN_KEY if apiKeys is true. With apiKeys and no name, the chart
# generates NAME-secrets once. That needs cluster access, which Argo CD and `helm template` lack.
secretName: ""
apiKeys: false

# The name of a Secret with tls.crt, tls.key and ca.crt. Enables TLS for clients and between nodes.
certificatesSecretName: ""

# The security settings that an upgrade may remove, such as [TLS_CLIENT_AUTH]. Empty it again afterward.
allowRemoving: []

# Admits only the nodes, Prometheus, and pods or namespaces with the label scheduled-db-client.
networkPolicy: false

# Lets the Prometheus operator scrape the nodes and, through a PodMonitor, the backup pod.
serviceMonitor:
  enabled: false
  # The labels that your Prometheus selects monitors by, such as {release: kube-prometheus-stack}.
  labels: {}
  # Merged into the nodes' endpoint, for fields such as interval, authorization and tlsConfig. Relabelings are appended.
  endpoint: {}

# The alerts, and the recording rules that the dashboard needs. They cover all clusters that a Prometheus scrapes.
prometheusRule:
  enabled: false
  labels: {}

# An Alertmanager at NAME-alertmanager:9093, for a Prometheus that has none.
alertmanager:
  # Naming a Secret with SLACK_WEBHOOK_URL, PAGERDUTY_ROUTING_KEY or WEBHOOK_URL enables it.
  secretName: ""
  # Defaults to the prom/alertmanager of components/alertmanager.
  image: ""

# A ConfigMap with the dashboard. It has the label grafana_dashboard: "1", which Grafana's sidecar looks for.
grafanaDashboard:
  enabled: false
  labels: {}

# The Service for clients, NAME-api.
service:
  type: ClusterIP
  annotations: {}
  loadBalancerSourceRanges: []

# Exposes the same paths as the Ingress. Needs Gateway API 1.2 or later.
httpRoute:
  # Naming a Gateway enables the HTTPRoute, as in [{name: public, namespace: gateways, sectionName: https}].
  parentRefs: []
  hostnames: []
  annotations: {}

ingress:
  # Setting a host name enables the Ingress.
  host: ""
  secretName: scheduled-db-tls
  className: ""
  annotations: {}

backups:
  enabled: false
  # Above 0, continuous backups replace the scheduled ones, and a restore can reach any time in this many days.
  archiveDays: 0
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
  # Merged into the backup pod's resources. Continuous backups request 4Gi of ephemeral-storage, which suits the default
  # storage.size. GKE Autopilot evicts a pod that exceeds its request.
  resources: {}
  rcloneImage: rclone/rclone:1.76.1
  # Lets the backup pod have a cloud role of its own. By default, it uses the namespace's default account.
  serviceAccount:
    create: false
    # With create, defaults to NAME-backup.
    name: ""
    annotations: {}
  podAnnotations: {}
  extraVolumes: []
  extraVolumeMounts: []

# Starts the pods without a node, to roll back a version or recover from a lost majority. See k8s/helm.md.
maintenance: false

# The nodes' account. The chart binds its Role to it, even if it doesn't create it.
serviceAccount:
  create: true
  # With create, defaults to NAME.
  name: ""
  annotations: {}

# The following values apply to all pods.

# Omits runAsUser, runAsGroup and fsGroup, which are otherwise 65534. OpenShift requires this.
assignedUid: false
# Each field replaces that of the default context, which meets the Pod Security Standard `restricted`.
podSecurityContext: {}
securityContext: {}
podLabels: {}
nodeSelector: {}
tolerations: []

# The following values apply only to the nodes.

# These replace the chart's annotations of the same name.
podAnnotations: {}
priorityClassName: ""
# Without a podAntiAffinity of your own, the nodes prefer different machines, and the voters different zones.
affinity: {}
# By default, the nodes prefer different zones.
topologySpreadConstraints: []
extraVolumes: []
extraVolumeMounts: []
