export const en = {
  /** The names of the facts. That of a yes-or-no fact is a statement. */
  names: {
    banner: 'description in /etc/motd',
    bannerLacks: 'missing in /etc/motd',
    bannerOthers: 'other controllers in /etc/motd',
    baseline: 'measurements in /root/baseline.txt',
    baselineMissing: 'addresses without a reply in /root/baseline.txt',
    after: 'measurements in /root/after.txt',
    afterMissing: 'addresses without a reply in /root/after.txt',
    api: 'the name api resolves to',
    apiAddresses: 'addresses of the name api'
  },
  /** Texts for the values of facts. */
  values: {
    right: 'this controller and both of its addresses',
    others: 'another controller',
    incomplete: 'incomplete',
    absent: 'missing',
    whole: 'both other controllers on both networks',
    vip: 'the VIP',
    ambiguous: 'the VIP and another address',
    elsewhere: 'another address',
    unresolved: 'nothing',
    name: 'its name',
    management: 'its management address',
    cluster: 'its cluster address'
  }
} as const
