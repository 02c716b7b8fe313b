# Gives the pods DNS names for reaching each other: <pod>.<service>.<namespace>.svc.
apiVersion: v1
kind: Service
metadata:
  name: scheduled-db
spec:
  clusterIP: None
  # A node that is forming or joining a cluster isn't ready yet, but must be discoverable.
  publishNotReadyAddresses: true
  selector:
    app: scheduled-db
  ports:
    - name: raft
      port: 7000
      targetPort: raft
    - name: http
      port: 8080
      targetPort: http
---
# Routes client requests to any ready node.
apiVersion: v1
kind: Service
metadata:
  name: scheduled-db-api
spec:
  type: ClusterIP
  selector:
    app: scheduled-db
  ports:
    - name: http
      port: 8080
      targetPort: http
