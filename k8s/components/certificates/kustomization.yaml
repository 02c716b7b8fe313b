# Enables TLS for clients and mutual TLS between nodes. The certificates come from the Secret scheduled-db-certificates,
# in cert-manager's format: tls.crt, tls.key and ca.crt. Nodes load renewed certificates without a restart.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
patches:
  - target:
      kind: StatefulSet
      labelSelector: app=scheduled-db
    patch: |-
      apiVersion: apps/v1
      kind: StatefulSet
      metadata:
        name: any
      spec:
        template:
          spec:
            containers:
              - name: scheduled-db
                env:
                  - name: TLS_CERT_FILE
                    value: /etc/scheduled-db/certificates/tls.crt
                  - name: TLS_KEY_FILE
                    value: /etc/scheduled-db/certificates/tls.key
                  - name: TLS_CA_FILE
                    value: /etc/scheduled-db/certificates/ca.crt
                startupProbe:
                  httpGet: {scheme: HTTPS}
                livenessProbe:
                  httpGet: {scheme: HTTPS}
                readinessProbe:
                  httpGet: {scheme: HTTPS}
                volumeMounts:
                  - name: certificates
                    mountPath: /etc/scheduled-db/certificates
                    readOnly: true
            volumes:
              - name: certificates
                secret:
                  secretName: scheduled-db-certificates
