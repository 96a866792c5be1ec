apiVersion: storage.k8s.io/v1
kind: StorageClass
metadata: {name: fast}
provisioner: efs.csi.aws.com
volumeBindingMode: WaitForFirstConsumer
