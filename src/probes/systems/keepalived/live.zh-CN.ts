import type { Translated } from '../../live/live-system.ts'
import type { en } from './live.en.ts'

export const zhCN: Translated<typeof en> = { name: 'Keepalived' }
