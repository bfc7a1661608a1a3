export const en = { name: 'Memcached' } as const
