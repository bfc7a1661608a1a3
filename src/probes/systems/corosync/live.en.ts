export const en = {
  name: 'Corosync',
  noQuorum: (p: { votes: string }) => `${p.votes} no quorum`,
  brokenLink: (p: { link: number; count: string }) => `link${p.link} ${p.count}`,
  quorumLost: 'quorum lost',
  quorumRegained: 'quorum regained',
  votes: (p: { from: number; to: number; expected: number }) => `votes ${p.from} → ${p.to} of ${p.expected}`,
  link: (p: { link: number; reached: number; of: number }) => `Corosync link ${p.link} reaches ${p.reached} of ${p.of}`
} as const
