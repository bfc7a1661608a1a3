export const en = {
  /** The names of the facts. That of a yes-or-no fact is a statement. */
  names: {
    version: 'installed version',
    active: 'keepalived is active',
    activeState: 'state of the unit',
    enabled: 'keepalived starts at boot',
    configured: 'keepalived.conf exists',
    instance: 'VRRP instance',
    hasVip: 'virtual_ipaddress contains the VIP',
    virtualAddresses: 'virtual_ipaddress',
    routerId: 'virtual_router_id',
    priority: 'priority',
    interface: 'interface',
    authHash: 'auth_pass (hash)',
    peers: 'controllers in unicast_peer',
    unicast: 'unicast_peer is set',
    tracked: 'tracked scripts and processes',
    disabledScripts: 'scripts that keepalived refuses to run',
    state: 'VRRP state',
    passwordRefused: 'it receives announcements with another password',
    trackedFailed: 'a tracked script has failed'
  },
  /** Texts for the values of facts. */
  values: {
    MASTER: 'MASTER',
    BACKUP: 'BACKUP',
    FAULT: 'FAULT',
    none: 'none'
  }
} as const
