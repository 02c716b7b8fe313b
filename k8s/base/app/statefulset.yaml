apiVersion: apps/v1
kind: StatefulSet
metadata:
  name: scheduled-db
spec:
  serviceName: scheduled-db
  replicas: 3
  # Start all pods together, because none is ready until enough have found each other. Updates still roll one by one.
  podManagementPolicy: Parallel
  # Always retain the volumes, so that scaling to zero only suspends the cluster. On scale-down, a node empties its own
  # volume after it has been removed from the cluster.
  persistentVolumeClaimRetentionPolicy:
    whenScaled: Retain
    whenDeleted: Retain
  selector:
    matchLabels:
      app: scheduled-db
  template:
    metadata:
      labels:
        app: scheduled-db
      annotations:
        prometheus.io/scrape: "true"
        prometheus.io/port: "8080"
        prometheus.io/path: /metrics
    spec:
      serviceAccountName: scheduled-db
      enableServiceLinks: false
      # Shutdown takes at most 125 s: 5 s for the endpoints to update (preStop), 60 s to leave the cluster on
      # scale-down, 15 s plus SHUTDOWN_TIMEOUT to transfer leadership and finish deliveries, and 25 s more if the node
      # was still starting.
      terminationGracePeriodSeconds: 140
      securityContext:
        runAsNonRoot: true
        runAsUser: 65534
        runAsGroup: 65534
        fsGroup: 65534
        fsGroupChangePolicy: OnRootMismatch
        seccompProfile:
          type: RuntimeDefault
      topologySpreadConstraints:
        - topologyKey: topology.kubernetes.io/zone
          maxSkew: 1
          whenUnsatisfiable: ScheduleAnyway
          labelSelector:
            matchLabels:
              app: scheduled-db
      affinity:
        podAntiAffinity:
          preferredDuringSchedulingIgnoredDuringExecution:
            - weight: 100
              podAffinityTerm:
                topologyKey: kubernetes.io/hostname
                labelSelector:
                  matchLabels:
                    app: scheduled-db
            # With three or four pods, the first three vote. Even spreading alone could put two of them in one zone.
            - weight: 100
              podAffinityTerm:
                topologyKey: topology.kubernetes.io/zone
                labelSelector:
                  matchLabels:
                    app: scheduled-db
                  matchExpressions:
                    - {key: apps.kubernetes.io/pod-index, operator: In, values: ["0", "1", "2"]}
      containers:
        - name: scheduled-db
          image: scheduled-db
          imagePullPolicy: IfNotPresent
          ports:
            - name: http
              containerPort: 8080
            - name: raft
              containerPort: 7000
          envFrom:
            - configMapRef:
                name: scheduled-db-config
          env:
            - name: POD_NAME
              valueFrom:
                fieldRef:
                  fieldPath: metadata.name
            - name: POD_NAMESPACE
              valueFrom:
                fieldRef:
                  fieldPath: metadata.namespace
            - name: NODE_ID
              value: $(POD_NAME)
            - name: KUBERNETES_NAMESPACE
              value: $(POD_NAMESPACE)
            # The headless Service; see names.yaml.
            - name: KUBERNETES_SERVICE_NAME
              value: scheduled-db
            - name: CLUSTER_NAME
              value: $(KUBERNETES_SERVICE_NAME)
            # A DNS name, because the IP address changes when the pod moves.
            - name: RAFT_ADVERTISE_HOST
              value: $(POD_NAME).$(KUBERNETES_SERVICE_NAME).$(POD_NAMESPACE).svc
          resources:
            requests:
              cpu: 100m
              memory: 128Mi
            limits:
              cpu: 500m
              memory: 512Mi
          # Allows 30 minutes. Startup normally takes seconds, but a damaged node first waits for the leader to verify
          # its store. A node that is migrating its store passes this probe.
          startupProbe:
            httpGet:
              path: /health/started
              port: http
            periodSeconds: 2
            timeoutSeconds: 3
            failureThreshold: 900
          livenessProbe:
            httpGet:
              path: /health/live
              port: http
            periodSeconds: 10
            timeoutSeconds: 5
            failureThreshold: 6
          readinessProbe:
            httpGet:
              path: /health/ready
              port: http
            periodSeconds: 5
            timeoutSeconds: 3
            failureThreshold: 2
          lifecycle:
            preStop:
              exec:
                # Keep serving until load balancers stop sending requests.
                command: [sleep, "5"]
          securityContext:
            allowPrivilegeEscalation: false
            readOnlyRootFilesystem: true
            capabilities:
              drop: [ALL]
          volumeMounts:
            - name: data
              mountPath: /data
  volumeClaimTemplates:
    - metadata:
        name: data
      spec:
        accessModes: [ReadWriteOnce]
        resources:
          requests:
            storage: 1Gi
