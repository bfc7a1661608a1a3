export const en = {
  /** The names of the facts. That of a yes-or-no fact is a statement. */
  names: {
    distribution: 'distribution',
    name: 'host name',
    nameRight: 'the host name is correct',
    machineId: 'machine id',
    addresses: 'addresses',
    managementLink: 'network card with the management address',
    clusterLink: 'network card with the cluster address',
    resolves: 'names that resolve to the management address',
    resolvesToLoopback: 'names that resolve to a loopback address',
    unresolved: 'names that do not resolve',
    runningServices: 'running services',
    diskFree: 'disk space free (MB)',
    diskUsedPercent: 'disk space used (%)',
    firewallDrops: 'firewall rules that drop or reject packets',
    firewallCuts: 'rules that refuse certain packets between the controllers'
  },
  negations: {
    nameRight: 'the host name is wrong'
  },
  /** Texts for the values of facts. */
  values: {
    up: 'up',
    down: 'down',
    absent: 'no card has the address'
  }
} as const
