export const en = { name: 'Keepalived' } as const
