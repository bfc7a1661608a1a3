import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { nodeNames } from '../../../../src/base/topology.ts'
import { oslo, readServerList } from '../../../../src/probes/systems/oslo/oslo.ts'
import { factsOf, solved, topology, withSection } from '../../recorded.ts'
import { strictFacts } from '../../schema.ts'

const observe = (text: string, exitCode = 0) =>
  factsOf('controller1', withSection(solved('controller1'), 'oslo.file', text, exitCode)).oslo?.facts

const all = [...nodeNames]

describe('the configuration of a service', () => {
  it('has the expected facts with the solved lab', () => {
    const observed = factsOf('controller2', solved('controller2')).oslo?.facts
    expect(observed).toMatchObject({
      kind: 'known',
      facts: {
        wellFormed: true,
        tokenControllers: all,
        tokenServers: ['controller1:11211', 'controller2:11211', 'controller3:11211'],
        tokenSeparator: 'commas',
        tokenDeadRetry: 20,
        tokenSocketTimeout: 1,
        cacheControllers: all,
        cacheEnabled: true,
        cacheBackend: 'oslo_cache.memcache_pool',
        cacheDeadRetry: 20,
        cacheSocketTimeout: 1,
        cacheMisnamed: false
      }
    })
    if (observed?.kind === 'known') expect(strictFacts(oslo).safeParse(observed.facts).error).toBeUndefined()
  })

  it('is absent without a file', () => {
    expect(observe('/etc/nova/nova.conf: No such file or directory\n', 1)).toEqual({ kind: 'absent' })
  })

  it('is unknown if it is no regular file, or too long', () => {
    expect(observe('/etc/nova/nova.conf: not a regular file\n', 2)).toMatchObject({ kind: 'unknown' })
    expect(observe('#'.repeat(400_000))).toMatchObject({ kind: 'unknown' })
  })

  it('has default values if it is empty', () => {
    expect(observe('')).toMatchObject({
      facts: {
        tokenSeparator: 'none',
        tokenServers: [],
        tokenMissing: all,
        tokenSocketTimeout: 3,
        tokenDeadRetry: 300,
        cacheEnabled: false,
        cacheBackend: 'dogpile.cache.null',
        cacheSocketTimeout: 1
      }
    })
  })

  it('has no values, but the invalid line, if the service cannot parse it', () => {
    expect(observe('[cache]\nenabled = true\nmemcache_servers controller1\n')).toMatchObject({
      facts: { wellFormed: false, brokenLine: '3: memcache_servers controller1', cacheEnabled: false }
    })
  })

  it('may have options with ignored names', () => {
    expect(observe('[cache]\nmemcached_servers = controller1\nmemcache_pool_dead_retry = 5\n')).toMatchObject({
      facts: { cacheMisnamed: true, cacheControllers: [], cacheTimeoutsMisnamed: true, cacheDeadRetry: 300 }
    })
    expect(observe('[keystone_authtoken]\nmemcache_servers = controller1\nmemcache_dead_retry = 5\n')).toMatchObject({
      facts: {
        tokenControllers: ['controller1'],
        tokenTimeoutsMisnamed: true,
        tokenDeadRetry: 300
      }
    })
  })

  it('has no number for an invalid value', () => {
    expect(observe('[cache]\nmemcache_dead_retry = soon\n')).toMatchObject({ facts: { cacheDeadRetry: undefined } })
  })
})

describe('slips in the configuration of a service', () => {
  it('are a byte order mark, which is made visible', () => {
    expect(observe('\ufeff[cache]\nenabled = true\n')).toMatchObject({
      facts: {
        wellFormed: false,
        byteOrderMark: true,
        brokenLine: '1: \\ufeff[cache]',
        brokenFile: '/etc/nova/nova.conf'
      }
    })
  })

  it('are comments behind values, which belong to the value', () => {
    const list = 'memcached_servers = controller1,controller2,controller3  # all three'
    expect(observe(`[keystone_authtoken]\n${list}\n`)).toMatchObject({
      facts: { tokenComments: ['memcached_servers'], tokenSeparator: 'commas', tokenMissing: ['controller3'] }
    })
    expect(observe('[cache]\nenabled = true # yes\n')).toMatchObject({
      facts: { cacheComments: ['enabled'], refused: ['[cache] enabled = true # yes'] }
    })
  })

  it('are a strategy without a key, and time-outs of zero', () => {
    const text = '[keystone_authtoken]\nmemcache_security_strategy = MAC\nmemcache_pool_socket_timeout = 0\n'
    expect(observe(text)).toMatchObject({
      facts: {
        secretKeyMissing: true,
        refused: ['[keystone_authtoken] memcache_security_strategy = MAC'],
        zeroTimeouts: ['[keystone_authtoken] memcache_pool_socket_timeout = 0']
      }
    })
    expect(observe(`${text}memcache_secret_key = k\n`)).toMatchObject({
      facts: { secretKeyMissing: false, refused: [] }
    })
  })

  it('are a time-out of a microsecond, but not a time-out of ten milliseconds', () => {
    const slipsOf = (value: string) => observe(`[cache]\nmemcache_socket_timeout = ${value}\n`)
    expect(slipsOf('0.000001')).toMatchObject({
      facts: { zeroTimeouts: ['[cache] memcache_socket_timeout = 0.000001'] }
    })
    expect(slipsOf('0.01')).toMatchObject({ facts: { zeroTimeouts: [] } })
  })

  it('are not the new name of a time-out', () => {
    expect(observe('[cache]\nsocket_timeout = 0.5\n')).toMatchObject({
      facts: { cacheSocketTimeout: 0.5, zeroTimeouts: [] }
    })
  })
})

describe('the folder nova.conf.d', () => {
  const folder = '\n\u001c/etc/nova/nova.conf.d/10-cache.conf\n'

  it('is read after the file, and its values win', () => {
    expect(observe(`[cache]\nenabled = false\nbackend = x${folder}[cache]\nenabled = true\n`)).toMatchObject({
      facts: { cacheEnabled: true, cacheBackend: 'x' }
    })
  })

  it('has files that are invalid by themselves', () => {
    expect(observe(`[cache]\n${folder}enabled = true\n`)).toMatchObject({
      facts: { wellFormed: false, brokenFile: '/etc/nova/nova.conf.d/10-cache.conf', brokenLine: '1: enabled = true' }
    })
  })
})

describe('a list of servers', () => {
  const read = (line: string) => readServerList(line, topology)

  it.each([
    ['controller1:11211,controller2:11211,controller3:11211', 'commas'],
    ['controller1, controller2 , controller3', 'commas'],
    ['10.99.0.11:11211,10.99.0.12,controller3', 'commas'],
    ['inet:controller1:11211,inet:controller2,controller3', 'commas']
  ])('«%s» has all controllers', (line, separator) => {
    expect(read(line)).toMatchObject({
      separator,
      controllers: all,
      missing: [],
      strangers: [],
      ports: [11211]
    })
  })

  it('is a single invalid server if spaces separate the entries', () => {
    expect(read('controller1:11211 controller2:11211 controller3:11211')).toMatchObject({
      separator: 'spaces',
      controllers: [],
      missing: all,
      strangers: ['controller1:11211 controller2:11211 controller3:11211']
    })
    expect(read('controller1:11211,controller2:11211 controller3:11211').separator).toBe('mixed')
  })

  it('keeps its order for servers, but not for controllers', () => {
    expect(read('controller3,controller1,controller2')).toMatchObject({
      servers: ['controller3:11211', 'controller1:11211', 'controller2:11211'],
      controllers: all
    })
  })

  it('reports a misspelt name and the controller that it probably means', () => {
    expect(read('controller1,contoller2,controller3')).toMatchObject({
      missing: ['controller2'],
      strangers: ['contoller2:11211'],
      meant: ['controller2']
    })
    expect(read('localhost:11211')).toMatchObject({ separator: 'single', strangers: ['localhost:11211'], meant: [] })
  })

  it('does not count a controller with another port', () => {
    expect(read('controller1,controller2:11212,controller3')).toMatchObject({
      controllers: ['controller1', 'controller3'],
      missing: ['controller2'],
      strangers: ['controller2:11212'],
      meant: ['controller2'],
      ports: [11211, 11212]
    })
  })

  it('has a controller twice if it is listed twice', () => {
    expect(read('controller1,controller2,controller3,controller2')).toMatchObject({
      controllers: ['controller1', 'controller2', 'controller2', 'controller3']
    })
  })

  it('is complete only if all controllers are listed', async () => {
    const piece = fc.constantFrom(
      'controller1',
      'controller2',
      'controller3',
      ':11211',
      ':11212',
      ',',
      ' ',
      '\n',
      'x',
      '"',
      '10.99.0.12'
    )
    await fc.assert(
      fc.property(fc.array(piece, { maxLength: 14 }), (pieces) => {
        const line = pieces.join('')
        const list = read(line)
        expect(list.controllers.length + list.strangers.length).toBe(list.servers.length)
        if (list.controllers.join() === all.join() && list.strangers.length === 0) {
          const bare = line
            .replaceAll(/\s/g, '')
            .replace(/,+$/, '')
            .replaceAll(':11211', '')
            .replaceAll('10.99.0.12', 'controller2')
          expect(bare.split(',').sort()).toEqual(all)
        }
      }),
      { numRuns: 2000 }
    )
  })
})
