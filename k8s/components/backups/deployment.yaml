apiVersion: apps/v1
kind: Deployment
metadata:
  name: scheduled-db-backup
  labels:
    app: scheduled-db-backup
    app.kubernetes.io/name: scheduled-db
    app.kubernetes.io/component: backup
    app.kubernetes.io/part-of: scheduled-db
spec:
  replicas: 1
  # Two pods must never write to the destination at once.
  strategy:
    type: Recreate
  selector:
    matchLabels:
      app: scheduled-db-backup
  template:
    metadata:
      labels:
        app: scheduled-db-backup
        app.kubernetes.io/name: scheduled-db
        app.kubernetes.io/component: backup
        app.kubernetes.io/part-of: scheduled-db
        # Lets the pod pass the network policy.
        scheduled-db-client: backup
      annotations:
        prometheus.io/scrape: "true"
        prometheus.io/port: "9102"
        prometheus.io/path: /metrics.txt
    spec:
      automountServiceAccountToken: false
      enableServiceLinks: false
      securityContext:
        runAsNonRoot: true
        runAsUser: 65534
        runAsGroup: 65534
        fsGroup: 65534
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      initContainers:
        - name: rclone
          image: rclone/rclone:1.76.1
          command: [cp, /usr/local/bin/rclone, /tools/]
          resources:
            requests: {cpu: 10m, memory: 32Mi}
            limits: {cpu: 500m, memory: 256Mi}
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - {name: tools, mountPath: /tools}
      containers:
        - name: backup
          image: scheduled-db
          imagePullPolicy: IfNotPresent
          command: [sh, /scripts/backups.sh, run]
          ports:
            - {name: metrics, containerPort: 9102}
          env:
            - {name: BACKUP_INTERVAL_HOURS, value: "24"}
            - {name: BACKUP_HOUR, value: "2"}
            - {name: BACKUP_KEEP, value: "14"}
            - {name: BACKUP_DESTINATION, value: /backups}
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - {name: STATEFULSET, value: scheduled-db}
            - {name: API_SCHEME, value: http}
            - {name: SCHEDULED_DB_URL, value: "$(API_SCHEME)://$(STATEFULSET)-api.$(POD_NAMESPACE).svc:8080"}
          resources:
            requests: {cpu: 10m, memory: 64Mi}
            limits: {cpu: 500m, memory: 512Mi}
          livenessProbe:
            httpGet: {path: /metrics.txt, port: metrics}
            periodSeconds: 30
            timeoutSeconds: 10
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - {name: scripts, mountPath: /scripts, readOnly: true}
            - {name: tools, mountPath: /tools, readOnly: true}
            - {name: work, mountPath: /work}
            - {name: backups, mountPath: /backups}
      volumes:
        - name: scripts
          configMap:
            name: scheduled-db-backup
        - {name: tools, emptyDir: {}}
        - {name: work, emptyDir: {}}
        - name: backups
          persistentVolumeClaim:
            claimName: scheduled-db-backup
