# Mounts the Secret and the ConfigMap named scheduled-db-files at /etc/scheduled-db/files, for the settings that name a
# file. Both are optional. If secrets.key or signing.pem exists when a node starts, the node uses it.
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
                # Plain variables would make the Secret mandatory, because a node doesn't start if a file is missing.
                command:
                  - sh
                  - -c
                  - |
                    files=/etc/scheduled-db/files
                    [ ! -e $files/secrets.key ] || export SECRETS_KEY_FILE="${SECRETS_KEY_FILE:-$files/secrets.key}"
                    [ ! -e $files/signing.pem ] || export SIGNING_KEY_FILE="${SIGNING_KEY_FILE:-$files/signing.pem}"
                    exec scheduled-db "$@"
                  - scheduled-db
                volumeMounts:
                  - {name: setting-files, mountPath: /etc/scheduled-db/files, readOnly: true}
            volumes:
              - name: setting-files
                projected:
                  sources:
                    - secret: {name: scheduled-db-files, optional: true}
                    - configMap: {name: scheduled-db-files, optional: true}
