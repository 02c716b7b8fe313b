# Sends Prometheus's alerts to the receivers in the Secret scheduled-db-alerts, which must contain SLACK_WEBHOOK_URL,
# PAGERDUTY_ROUTING_KEY or WEBHOOK_URL.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
resources:
  - resources
