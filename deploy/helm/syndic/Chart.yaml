apiVersion: v2
name: syndic
description: One institution's validator, standby, replicas, bridge and gateways in a Syndic network
type: application
version: 0.6.0
# ReadWriteOncePod volumes are generally available from this release.
kubeVersion: ">=1.29.0-0"
