# Evict one node at a time, which leaves a majority in a three-node cluster. minAvailable: 2 would block draining a
# cluster of one or two nodes, and would allow several of five nodes to be evicted together.
apiVersion: policy/v1
kind: PodDisruptionBudget
metadata:
  name: scheduled-db-pdb
spec:
  maxUnavailable: 1
  selector:
    matchLabels:
      app: scheduled-db
