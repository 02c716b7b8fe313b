apiVersion: v1
kind: Service
metadata:
  name: scheduled-db-alertmanager
spec:
  ports:
    - {name: http, port: 9093, targetPort: http}
---
apiVersion: apps/v1
kind: Deployment
metadata:
  name: scheduled-db-alertmanager
spec:
  replicas: 1
  # Two pods would each send every notification.
  strategy:
    type: Recreate
  template:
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
      containers:
        - name: alertmanager
          image: prom/alertmanager:v0.35.1
          command: [sh, /scripts/alerts.sh, run]
          ports:
            - {name: http, containerPort: 9093}
          resources:
            requests: {cpu: 10m, memory: 32Mi}
            limits: {cpu: 500m, memory: 256Mi}
          readinessProbe:
            httpGet: {path: /-/ready, port: http}
            periodSeconds: 5
          livenessProbe:
            httpGet: {path: /-/healthy, port: http}
            timeoutSeconds: 5
            failureThreshold: 6
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - {name: scripts, mountPath: /scripts, readOnly: true}
            - {name: receivers, mountPath: /receivers, readOnly: true}
            - {name: work, mountPath: /alertmanager}
      volumes:
        - name: scripts
          configMap:
            name: scheduled-db-alertmanager
        - name: receivers
          secret:
            secretName: scheduled-db-alerts
        # A new pod has no silences, and repeats the notifications of firing alerts.
        - {name: work, emptyDir: {}}
