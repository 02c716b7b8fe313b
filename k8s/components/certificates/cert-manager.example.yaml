# Makes cert-manager issue the Secret scheduled-db-certificates from a dedicated CA. It isn't part of the component. Put
# your namespace in the DNS names, and apply it there.
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: scheduled-db-self-signed
spec:
  selfSigned: {}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: scheduled-db-ca
spec:
  isCA: true
  commonName: scheduled-db-ca
  secretName: scheduled-db-ca
  duration: 87600h
  # Keep the key, so that the nodes' certificates stay valid when the CA is renewed.
  privateKey: {rotationPolicy: Never}
  issuerRef: {name: scheduled-db-self-signed, kind: Issuer}
---
apiVersion: cert-manager.io/v1
kind: Issuer
metadata:
  name: scheduled-db-ca
spec:
  ca: {secretName: scheduled-db-ca}
---
apiVersion: cert-manager.io/v1
kind: Certificate
metadata:
  name: scheduled-db
spec:
  secretName: scheduled-db-certificates
  issuerRef: {name: scheduled-db-ca, kind: Issuer}
  privateKey: {encoding: PKCS8}
  # Nodes are both servers and clients of each other.
  usages: [digital signature, key encipherment, server auth, client auth]
  # <service>.<namespace>.svc, with the name prefix of your overlay
  dnsNames:
    - "*.prod-scheduled-db.default.svc"
    - "*.prod-scheduled-db.default.svc.cluster.local"
    - prod-scheduled-db-api.default.svc
