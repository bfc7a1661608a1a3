export const en = {
  /** The names of the facts. That of a yes-or-no fact is a statement. */
  names: {
    active: 'keepalived is active',
    activeState: 'state of the unit',
    enabled: 'keepalived starts at boot',
    hasVip: 'virtual_ipaddress contains the VIP',
    routerId: 'virtual_router_id',
    unicast: 'unicast_peer is set',
    tracked: 'tracked scripts and processes',
    state: 'VRRP state'
  },
  /** Texts for the values of facts. */
  values: {
    MASTER: 'MASTER',
    BACKUP: 'BACKUP',
    FAULT: 'FAULT',
    none: 'none'
  }
} as const
