# Requires a certificate from every client. List it after certificates. The probes, the commands in the pod and the backup
# pod present the nodes' certificate. The kubelet can't, so the probes use openssl; -CAfile supplies the intermediates.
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
                  - {name: TLS_CLIENT_AUTH, value: required}
                  - {name: SCHEDULED_DB_CLIENT_CERT, value: /etc/scheduled-db/certificates/tls.crt}
                  - {name: SCHEDULED_DB_CLIENT_KEY, value: /etc/scheduled-db/certificates/tls.key}
                startupProbe:
                  httpGet: null
                  exec:
                    command:
                      - sh
                      - -c
                      - >-
                        printf 'GET %s HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n' "$0" |
                        openssl s_client -quiet -connect 127.0.0.1:8080 -cert "$TLS_CERT_FILE" -key "$TLS_KEY_FILE"
                        -CAfile "$TLS_CERT_FILE" 2>/dev/null | grep '^HTTP/1.1 200'
                      - /health/started
                livenessProbe:
                  httpGet: null
                  exec:
                    command:
                      - sh
                      - -c
                      - >-
                        printf 'GET %s HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n' "$0" |
                        openssl s_client -quiet -connect 127.0.0.1:8080 -cert "$TLS_CERT_FILE" -key "$TLS_KEY_FILE"
                        -CAfile "$TLS_CERT_FILE" 2>/dev/null | grep '^HTTP/1.1 200'
                      - /health/live
                readinessProbe:
                  httpGet: null
                  exec:
                    command:
                      - sh
                      - -c
                      - >-
                        printf 'GET %s HTTP/1.1\r\nHost: localhost\r\nConnection: close\r\n\r\n' "$0" |
                        openssl s_client -quiet -connect 127.0.0.1:8080 -cert "$TLS_CERT_FILE" -key "$TLS_KEY_FILE"
                        -CAfile "$TLS_CERT_FILE" 2>/dev/null | grep '^HTTP/1.1 200'
                      - /health/ready
  - target:
      kind: Deployment
      labelSelector: app=scheduled-db-backup
    patch: |-
      apiVersion: apps/v1
      kind: Deployment
      metadata:
        name: any
      spec:
        template:
          spec:
            containers:
              - name: backup
                env:
                  - {name: TLS_CERT_FILE, value: /etc/scheduled-db/certificates/tls.crt}
                  - {name: TLS_KEY_FILE, value: /etc/scheduled-db/certificates/tls.key}
                  - {name: TLS_CA_FILE, value: /etc/scheduled-db/certificates/ca.crt}
            volumes:
              - name: node-ca
                secret:
                  items: null
