import { describe, expect, it } from 'vitest'
import { clusterWith, recorded } from '../../probes/systems/rabbitmq/recorded.ts'
import { labOf } from './lab.ts'

const { failed } = await labOf('rabbitmq')

describe('known causes about RabbitMQ that no mistake of the lab makes', () => {
  it.each([
    'cookie-mode',
    'cookie-owner',
    'address-unavailable',
    'port-taken',
    'waiting-refused',
    'waiting-for-tables',
    'frozen'
  ])('%s is named first for what a real broker printed', (situation) => {
    const [first] = failed(clusterWith({ controller3: recorded(situation) })).flatMap(({ codes }) => codes)
    expect(first).toBe(`rabbitmq.${situation}`)
  })
})
