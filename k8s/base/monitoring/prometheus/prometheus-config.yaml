# Prometheus scrapes pods in its own namespace, selected by label. This file contains no resource names, so overlay
# prefixes don't affect it.
global:
  scrape_interval: 15s
  scrape_timeout: 10s
  evaluation_interval: 15s

rule_files:
  - rules/*.yaml

# Alertmanager isn't included. Prometheus discovers one in the same namespace by either label. Its port is named http by
# the community chart, web by the operator, and http-web by kube-prometheus-stack.
alerting:
  alertmanagers:
    - kubernetes_sd_configs:
        - role: pod
          namespaces:
            own_namespace: true
          selectors:
            - role: pod
              label: app=alertmanager
        - role: pod
          namespaces:
            own_namespace: true
          selectors:
            - role: pod
              label: app.kubernetes.io/name=alertmanager,app!=alertmanager
      relabel_configs:
        - source_labels: [__meta_kubernetes_pod_container_port_name]
          regex: http|web|http-web
          action: keep

scrape_configs:
  - job_name: prometheus
    static_configs:
      - targets: [localhost:9090]

  - job_name: scheduled-db
    kubernetes_sd_configs:
      - role: pod
        namespaces:
          own_namespace: true
        selectors:
          - role: pod
            label: app=scheduled-db
    tls_config:
      ca_file: node-ca/ca.crt
    relabel_configs:
      # Each overlay puts the name of its environment between the first two double quotes of this file.
      - &own-environment
        source_labels: [__meta_kubernetes_pod_label_environment]
        regex: ".*"
        action: keep
      # A node with a certificate is scraped over HTTPS, at the DNS name that the certificate is valid for.
      - source_labels: [__meta_kubernetes_pod_annotation_prometheus_io_scheme]
        regex: (https)
        target_label: __scheme__
      - source_labels:
          - __scheme__
          - __meta_kubernetes_pod_name
          - __meta_kubernetes_pod_controller_name
          - __meta_kubernetes_namespace
          - __meta_kubernetes_pod_container_port_number
        regex: https;(.+);(.+);(.+);(.+)
        replacement: $1.$2.$3.svc:$4
        target_label: __address__
      - source_labels: [__meta_kubernetes_pod_container_port_name]
        regex: http
        action: keep
      - source_labels: [__meta_kubernetes_pod_phase]
        regex: Succeeded|Failed
        action: drop
      - source_labels: [__meta_kubernetes_namespace]
        target_label: namespace
      # The StatefulSet's name, including the overlay's prefix. Together, namespace and job identify a cluster.
      - source_labels: [__meta_kubernetes_pod_controller_name]
        target_label: job
      # The pod name is stable across restarts, unlike the address in the instance label.
      - source_labels: [__meta_kubernetes_pod_name]
        target_label: node

  - job_name: scheduled-db-backup
    metrics_path: /metrics.txt
    kubernetes_sd_configs:
      - role: pod
        namespaces:
          own_namespace: true
        selectors:
          - role: pod
            label: app=scheduled-db-backup
    relabel_configs:
      - *own-environment
      - source_labels: [__meta_kubernetes_pod_container_port_name]
        regex: metrics
        action: keep
      - source_labels: [__meta_kubernetes_namespace]
        target_label: namespace

  # The pods of examples/kubernetes-relay.
  - job_name: scheduled-db-relay
    kubernetes_sd_configs:
      - role: pod
        namespaces:
          own_namespace: true
        selectors:
          - role: pod
            label: app=scheduled-db-relay
    relabel_configs:
      - source_labels: [__meta_kubernetes_pod_container_port_name]
        regex: metrics
        action: keep
      - source_labels: [__meta_kubernetes_namespace]
        target_label: namespace
      - source_labels: [__meta_kubernetes_pod_label_app]
        target_label: app
      # The relays of one table.
      - source_labels: [__meta_kubernetes_pod_label_app_kubernetes_io_instance]
        regex: (.+)
        target_label: job

  - job_name: otel-collector
    kubernetes_sd_configs:
      - role: pod
        namespaces:
          own_namespace: true
        selectors:
          - role: pod
            label: app=otel-collector
    relabel_configs:
      - source_labels: [__meta_kubernetes_pod_container_port_name]
        regex: metrics
        action: keep
