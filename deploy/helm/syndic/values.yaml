# docs/operate/kubernetes.md has the steps of an installation.

# The image from scripts/package or the Containerfile, in your registry. Required.
image: ""
imagePullSecrets: []

# The institution's code. Required.
institution: ""
# Read only when a new validator writes its institution.json. `operatorKeys` are public keys.
name: ""
operatorKeys: []
operatorThreshold: 1
# False if the institution joins an existing network, or if governance has replaced its node key.
founder: true

# The other institutions' first and second machines, as CODE: host:port. One member is enough if the others publish
# their addresses.
peers: {}
standbyPeers: {}

# A ConfigMap with the key genesis.json. The pods wait until it exists.
genesisConfigMap: syndic-genesis
# A Secret with the key node.key. Without it, the validator uses the key that it created on its data volume.
nodeKeySecret: ""
# A Secret for files that `settings` name, mounted at /etc/syndic/files.
filesSecret: ""
# Further keys of node.toml for all nodes. Each role has `settings` too, which take precedence.
settings: {}

# The PostgreSQL database for the bank's records. With a standby or replicas and no database, staff see partial lists.
bankDatabase:
  # Without the password, such as: host=db user=syndic dbname=syndic sslrootcert=/etc/syndic/bank-database/ca.pem
  connection: ""
  # A Secret with the key password, and the files that `connection` names. It is mounted at /etc/syndic/bank-database.
  secret: syndic-bank-database

# Every `service` also accepts loadBalancerSourceRanges, sessionAffinity and externalTrafficPolicy.
api:
  # A Secret with the keys tls.crt and tls.key.
  tlsSecret: syndic-tls
  # A Secret with the key credentials.json. It may be "" if `settings` has `oidc_issuer`.
  credentialsSecret: syndic-credentials
  service:
    type: ClusterIP
    annotations: {}
  # Ports of the listeners that `settings` open, such as grpc: 7444.
  extraPorts: {}

# The public listener, behind a Service of its own on port 443.
public:
  # The URL at which visitors reach it. "" leaves the listener and the Service out.
  url: ""
  # `Local` preserves the visitors' addresses, on which the affinity and the rate limits depend.
  service: { type: ClusterIP, annotations: {}, sessionAffinity: ClientIP, externalTrafficPolicy: Local }

# Every role also accepts nodeSelector, tolerations, affinity, priorityClassName, podLabels and podAnnotations.
# Kubernetes cannot change `data` and `journal` after the installation.
validator:
  # The public node key, from institution.json. Replicas need it.
  nodeKey: ""
  # Run the pod without the node, for commands that need a stopped node.
  maintenance: false
  settings: {}
  # The addresses at which the other institutions reach the Service, as host:port. The node publishes them.
  advertise: []
  # The Service through which the other institutions connect.
  service: { type: ClusterIP, annotations: {} }
  data: { size: 100Gi, storageClass: "" }
  # Never snapshot, back up or clone this volume.
  journal: { size: 1Gi, storageClass: "" }
  resources: { requests: { cpu: "2", memory: 4Gi } }

standby:
  enabled: false
  # The public link key, from standby.json. With it, the replicas also follow the standby.
  linkKey: ""
  # For the validator too. Neither is ready while the chain is halted, and AlwaysAllow would then let a drain evict both.
  unhealthyPodEvictionPolicy: IfHealthyBudget
  maintenance: false
  settings: {}
  advertise: []
  service: { type: ClusterIP, annotations: {} }
  data: { size: 100Gi, storageClass: "" }
  journal: { size: 1Gi, storageClass: "" }
  resources: { requests: { cpu: "2", memory: 4Gi } }

replicas:
  count: 0
  # The replicas' public keys. The validator and the standby admit only these.
  keys: []
  # /health/serving keeps the replicas in the API's Service while the chain is halted.
  readinessPath: /health/ready
  # A replica that is not ready never blocks a drain.
  unhealthyPodEvictionPolicy: AlwaysAllow
  maintenance: false
  settings: {}
  data: { size: 100Gi, storageClass: "" }
  resources: { requests: { cpu: "2", memory: 4Gi } }

bridge:
  enabled: false
  # A Secret with the keys token and ca.pem, and the sinks' secrets. It is mounted at /etc/syndic/bridge.
  secret: syndic-bridge
  # The [[webhook]], [[kafka]] and [[postgres]] tables of bridge.toml.
  sinks: ""
  data: { size: 1Gi, storageClass: "" }
  resources: { requests: { cpu: 100m, memory: 256Mi } }

# Gateways to the bank's private ledger or core banking system. They have no volumes.
gateway:
  enabled: false
  count: 2
  # A Secret with the keys token, ca.pem and settlement.key, the sealing keys, and the files that `tables` names. It is
  # mounted at /etc/syndic/gateway.
  secret: syndic-gateway
  otherBanks: []
  # Each currency with its number of decimals, such as EUR: 2.
  currencies: {}
  settlementAccount: ""
  # The Secret's keys that hold the bank's sealing keys, newest first.
  sealingKeys: [sealing.key]
  # `shared.all_events` of gateway.toml.
  allEvents: false
  # The other tables of gateway.toml: [private] and [api], or [core_banking], with `listen = "0.0.0.0:7400"`.
  tables: ""
  # The Service through which the private ledger's nodes or the core system connect.
  service: { type: ClusterIP, annotations: {} }
  resources: { requests: { cpu: 500m, memory: 512Mi } }

# A CronJob that runs syndic-backup in the first replica's pod.
backup:
  enabled: false
  schedule: "0 2 * * *"
  # REMOTE:PATH for rclone, and age public keys.
  destination: ""
  recipients: []
  # A Secret with rclone's RCLONE_CONFIG_* variables.
  secret: syndic-backup
  # An image that has kubectl on its PATH.
  kubectlImage: ""
  resources: { requests: { cpu: 10m, memory: 64Mi } }
