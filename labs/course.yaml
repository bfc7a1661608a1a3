# yaml-language-server: $schema=../docs/schemas/course.json
id: openstack-ha
title:
  en: OpenStack high availability by hand
  zh-CN: 动手实践 OpenStack 高可用

labs:
  - concepts
  - lab-tour
  - ntp
  - memcached
  - galera
  - rabbitmq
  - pacemaker
  - haproxy
  - power
  - two-nodes
  - grow
  - keystone
  - volumes
  - monitoring
  - recovery
  - maintenance
  - ovn
  - capstone
  - takeover

# Remove a lab from this list to make it count for the grade.
ungraded: [power, two-nodes, grow, volumes, recovery, maintenance, ovn, capstone, takeover]

drills:
  - api-trouble
  - database-errors
  - address-gone
  - stuck-messages
  - patch-night
  - failed-logins

# Values are drawn from each learner's seed. Those of `concepts` and the last ten are used in questions, the others in
# configurations.
variables:
  promisedAvailability: { kind: choice, of: [99.7, 99.8, 99.93, 99.97] }
  failoverSeconds: { kind: integer, min: 15, max: 60, step: 5 }
  backupHours: { kind: integer, min: 4, max: 12, step: 2 }
  partAvailability: { kind: integer, min: 96, max: 99 }
  pairAvailability: { kind: integer, min: 90, max: 98, step: 2 }
  controllerLoad: { kind: integer, min: 42, max: 64, step: 2 }
  monitorSeconds: { kind: integer, min: 10, max: 30, step: 5 }
  startSeconds: { kind: integer, min: 6, max: 9 }
  clusterNodes: { kind: integer, min: 11, max: 17, step: 2 }
  survivedFailures: { kind: integer, min: 2, max: 5 }
  cutOff: { kind: integer, min: 2, max: 4 }
  evenNodes: { kind: integer, min: 4, max: 10, step: 2 }
  memcachedMemory: { kind: integer, min: 96, max: 256, step: 32 }
  memcachedConnections: { kind: integer, min: 1536, max: 4096, step: 256 }
  deadRetry: { kind: integer, min: 15, max: 45, step: 5 }
  galeraName: { kind: choice, of: [openstack-db, cloud-db, region-one-db, control-plane-db] }
  dbPassword: { kind: password }
  dbPasswordHash: { kind: mysql-hash, of: dbPassword }
  stateTransferPassword: { kind: password }
  healthCheckPassword: { kind: password }
  messagePassword: { kind: password }
  pacemakerName: { kind: choice, of: [openstack, cloud, region-one, control-plane] }
  clusterPassword: { kind: password }
  vrrpPassword: { kind: password, length: 8 }
  statisticsPassword: { kind: password }
  adminPassword: { kind: password }
  servicePassword: { kind: password }
  projectName: { kind: choice, of: [research, webshop, genomics, rendering] }
  volumeHost: { kind: choice, of: [volumes, block-storage, cinder-ha, storage] }
  binlogDays: { kind: integer, min: 6, max: 14 }
  backLog: { kind: integer, min: 300, max: 900, step: 50 }
  outageBudget: { kind: integer, min: 45, max: 60, step: 5 }
  newPassword: { kind: password }
  httpsPort: { kind: integer, min: 13000, max: 13900, step: 100 }
  certificateDays: { kind: integer, min: 360, max: 720, step: 30 }
  warningDays: { kind: integer, min: 14, max: 28, step: 7 }
  customer: { kind: choice, of: [bakery, clinic, harbour, museum, railway, theatre] }
  customerPassword: { kind: password }
  customerDbPort: { kind: integer, min: 3310, max: 3399 }
  customerBrokerPort: { kind: integer, min: 5700, max: 5799 }
  customerHttpsPort: { kind: integer, min: 14000, max: 14999 }
  customerBudget: { kind: integer, min: 45, max: 55, step: 5 }
  customerLoss: { kind: integer, min: 35, max: 50, step: 5 }
  failureMinutes: { kind: integer, min: 10, max: 30, step: 5 }
  electionTimer: { kind: integer, min: 5000, max: 8000, step: 1000 }
  tokenHours: { kind: integer, min: 12, max: 48, step: 12 }
  rotationHours: { kind: choice, of: [2, 3, 4, 6] }
  scrapeSeconds: { kind: integer, min: 15, max: 60, step: 15 }
  pendingMinutes: { kind: integer, min: 2, max: 5 }
  computeNodes: { kind: integer, min: 4, max: 12 }
  commitsPerRequest: { kind: integer, min: 5, max: 20 }
  clockAhead: { kind: integer, min: 300, max: 2400, step: 60 }
  clockDrift: { kind: integer, min: 10, max: 50, step: 5 }
  apiWorkers: { kind: integer, min: 4, max: 16 }
  cachedTokens: { kind: integer, min: 6000, max: 24000, step: 600 }
