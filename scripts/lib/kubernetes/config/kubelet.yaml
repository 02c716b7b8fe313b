apiVersion: kubelet.config.k8s.io/v1beta1
kind: KubeletConfiguration
containerRuntimeEndpoint: unix:///run/containerd/containerd.sock
authentication:
  x509: {clientCAFile: "@STATE@/pki/ca.crt"}
  anonymous: {enabled: false}
  webhook: {enabled: false}
authorization: {mode: AlwaysAllow}
cgroupDriver: cgroupfs
cgroupRoot: /pods
failCgroupV1: false
failSwapOn: false
# Makes the kubelet refuse to start instead of changing a kernel tunable.
protectKernelDefaults: true
oomScoreAdj: 0
maxOpenFiles: @OPEN_FILES@
clusterDNS: [10.96.0.10]
clusterDomain: cluster.local
resolvConf: ""
volumePluginDir: "@STATE@/flex"
# There is no registry, so a deleted image couldn't be pulled again.
imageGCHighThresholdPercent: 100
imageGCLowThresholdPercent: 99
evictionHard: {memory.available: 100Mi, nodefs.available: 1%, imagefs.available: 1%}
