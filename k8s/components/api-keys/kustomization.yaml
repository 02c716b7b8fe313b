# Requires clients to use an API key. The Secret scheduled-db-secrets must contain the admin key as ADMIN_KEY, as well
# as CLUSTER_TOKEN. Nodes pick up a changed Secret within a minute or two, without a restart.
apiVersion: kustomize.config.k8s.io/v1alpha1
kind: Component
components:
  - ../secrets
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
                  - name: ADMIN_KEY_FILE
                    value: /etc/scheduled-db/keys/admin.key
                  # For the client commands in the pod.
                  - name: SCHEDULED_DB_KEY_FILE
                    value: /etc/scheduled-db/keys/admin.key
                volumeMounts:
                  - name: admin-key
                    mountPath: /etc/scheduled-db/keys
                    readOnly: true
            volumes:
              - name: admin-key
                secret:
                  secretName: scheduled-db-secrets
                  items: [{key: ADMIN_KEY, path: admin.key}]
