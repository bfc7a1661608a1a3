import { readdirSync } from 'node:fs'
import { beforeAll, describe, expect, it } from 'vitest'
import { quorate, testHome, upUntouched } from '../support/program.ts'

// It only makes sure of the engine and the image. The lessons get controllers of their own.
beforeAll(async () => {
  await upUntouched()
  await quorate(['down', '--yes'])
})

describe('the lessons', () => {
  it.each(['lab-tour', 'memcached'])(
    'pass all checks of %s when their blocks are typed',
    { timeout: 900_000 },
    async (id) => {
      const { stdout, code } = await quorate(['verify', id, '--lesson', '--yes', '--json'])
      expect(JSON.parse(stdout)).toMatchObject({ labs: [{ id, faults: [], lesson: { ok: true } }], ok: true })
      expect(code).toBe(0)
      expect(readdirSync(testHome)).not.toContain('recording')
    }
  )
})
