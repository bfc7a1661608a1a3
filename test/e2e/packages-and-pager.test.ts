import { cpSync, mkdtempSync, readFileSync, rmSync, writeFileSync } from 'node:fs'
import { tmpdir } from 'node:os'
import { join } from 'node:path'
import { afterAll, beforeAll, expect, it } from 'vitest'
import { begin, json, on, quorate, testPrefix, upUntouched } from '../support/program.ts'

const course = mkdtempSync(join(tmpdir(), 'quorate-packages-'))

/** Fetches the packages of a lab that has these further keys. */
const fetchFor = (keys: string) => {
  const file = '03-ntp/lab.yaml'
  writeFileSync(join(course, file), `${readFileSync(join('labs', file), 'utf8')}${keys}\n`)
  return quorate(['packages', 'ntp', '--course', course])
}

const onAll = (script: string) => quorate(['exec', 'all', '--', 'sh', '-c', script])

beforeAll(async () => {
  cpSync('labs', course, { recursive: true })
  await upUntouched()
})
afterAll(() => rmSync(course, { recursive: true }))

it('a lab says that memory or disk are short before it fetches anything', async () => {
  expect(await fetchFor('packages: [hello]\nroom: { memory: 9000000, disk: 1 }')).toMatchObject({
    code: 3,
    stderr: expect.stringContaining('MB of memory')
  })
  expect(await fetchFor('packages: [hello]\nroom: { memory: 1, disk: 9000000 }')).toMatchObject({
    code: 3,
    stderr: expect.stringContaining('MB of disk')
  })
  expect(await onAll('! apt-get install -y hello')).toMatchObject({ code: 0 })
})

it('a controller rings the pager, and a rollback clears it', async () => {
  const ring = `curl -sf --retry 20 --retry-all-errors --retry-delay 1 ${testPrefix}.0.1:8911/page -d 'what=no quorum'`
  expect(await onAll(ring)).toMatchObject({ code: 0 })
  expect((await quorate(['pager'])).stdout.match(/OPEN +critical +no quorum/g)).toHaveLength(1)
  await upUntouched()
  expect(await json(['pager'])).toMatchObject({ pages: [] })
})

it('the packages of a lab are fetched once, and come from the cache after a rollback', async () => {
  expect(await fetchFor('packages: [hello]')).toMatchObject({ code: 0 })
  await upUntouched()
  expect(await fetchFor('packages: [hello]')).toMatchObject({
    code: 0,
    stderr: 'Copying the packages to the controllers\n'
  })
  expect(await onAll('apt-get install -y hello && hello')).toMatchObject({ code: 0 })
})

it('a rebuild that was killed is completed with packages and ssh, and rollbacks cross it both ways', async () => {
  expect(await fetchFor('packages: [hello]')).toMatchObject({ code: 0 })
  await on('all', 'touch /root/old /run/same-boot')
  const killed = begin(['rebuild', 'controller3', '--yes'])
  await killed.saw('Rebuilding')
  killed.child.kill('SIGKILL')
  await killed.done
  const isNew = 'test ! -e /root/old && test -s /var/lib/quorate/rebuilt'
  await on('controller3', `${isNew} && apt-get install -y hello && ssh controller1 test -e /run/same-boot`)
  await json(['snapshot', 'save', 'rebuilt'])
  for (const [name, script] of Object.entries({ 'before-rebuild-1': 'test -e /root/old', rebuilt: isNew })) {
    await json(['snapshot', 'restore', name, '--yes'])
    await on('controller2', `ssh controller3 '${script}'`)
    await json(['snapshot', 'delete', name, '--yes'])
  }
})
