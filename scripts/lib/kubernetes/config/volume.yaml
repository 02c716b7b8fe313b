apiVersion: v1
kind: PersistentVolume
metadata:
  name: volume-@NUMBER@
spec:
  capacity: {storage: 20Gi}
  accessModes: [ReadWriteOnce]
  storageClassName: local
  local: {path: "@STATE@/volumes/@NUMBER@/data"}
  nodeAffinity:
    required:
      nodeSelectorTerms:
        - matchExpressions: [{key: kubernetes.io/hostname, operator: In, values: [node1]}]
