# A patch that adds the relay to a Deployment.
spec:
  template:
    metadata:
      labels:
        # Lets the pod pass the nodes' network policy.
        scheduled-db-client: relay
    spec:
      containers:
        - name: relay
          image: scheduled-db:1.4.0
          args: [relay, "--listen=:9464"]
          env:
            - {name: SCHEDULED_DB_URL, value: "http://prod-scheduled-db-api:8080"}
          envFrom:
            - secretRef: {name: scheduled-db-relay}
          ports:
            - {name: relay-metrics, containerPort: 9464}
          # A readiness probe would take your application out of service whenever the cluster is down.
          livenessProbe:
            httpGet: {path: /health/live, port: relay-metrics}
            initialDelaySeconds: 30
            timeoutSeconds: 5
          resources:
            requests: {cpu: 20m, memory: 128Mi}
            limits: {memory: 256Mi}
          securityContext:
            runAsNonRoot: true
            runAsUser: 65534
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            seccompProfile:
              type: RuntimeDefault
            capabilities:
              drop: [ALL]
