import { describe, expect, it } from 'vitest'
import * as z from 'zod'
import { findUnreadFacts } from './unread-facts.ts'

const redis = { id: 'redis', facts: { info: { role: z.string() } } }

describe('a fact', () => {
  it.each(['', 'redis.roleName: master', 'look: cat /etc/redis.role', 'valkey.role: master'])(
    'fails the lint where the course has only «%s»',
    (text) => {
      expect(findUnreadFacts([redis], [text])).toEqual([expect.stringMatching(/^redis\.role: no check/)])
    }
  )

  it.each(['expect: { redis.role: master }', 'message: It is {{redis.role}}.'])('is read by «%s»', (text) => {
    expect(findUnreadFacts([redis], [text])).toEqual([])
  })

  it('is read where its probe shows it as error output', () => {
    expect(findUnreadFacts([{ ...redis, errorOutput: [{ fact: 'role', explains: [] }] }], [])).toEqual([])
  })

  it('is read where it ends a transition of its probe', () => {
    const transitions = [{ sign: 'start', when: {}, unless: { role: 'master' } }] as const
    expect(findUnreadFacts([{ ...redis, transitions }], [])).toEqual([])
  })
})
