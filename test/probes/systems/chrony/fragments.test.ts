import { describe, expect, it } from 'vitest'
import { withSection } from '../../recorded.ts'
import { factsOf, recorded } from './recorded.ts'

const healthy = recorded('solved', 'controller1')

const given = (text: string) => {
  const observed = factsOf('controller1', withSection(healthy, 'chrony.fragments', text)).chrony?.facts
  return observed?.kind === 'known' ? observed.facts : undefined
}

const left = 'server 10.81.0.99 port 1123 iburst'

describe('the files in sources.d and conf.d', () => {
  it.each([
    ['misnamedSources', `name /etc/chrony/sources.d/lab.source\n${left}\n`, '/etc/chrony/sources.d/lab.source'],
    ['unfinishedSources', `unfinished /etc/chrony/sources.d/a.sources\n${left}\n`, '/etc/chrony/sources.d/a.sources'],
    ['lockedSources', `locked /etc/chrony/sources.d/a.sources\n${left}\n`, '/etc/chrony/sources.d/a.sources']
  ])('are named in %s if chronyd leaves out a source', (fact, text, path) => {
    expect(given(text)).toMatchObject({ [fact]: [path] })
  })

  it('are not named if chronyd has the source from elsewhere', () => {
    const text = 'name /etc/chrony/sources.d/old.bak\nserver 10.81.0.1 port 1123\n# server 10.81.0.99\n'
    expect(given(text)).toMatchObject({ misnamedSources: [], misnamedSettings: [] })
  })

  it('lose only their last line if it has no end', () => {
    const text = `unfinished /etc/chrony/sources.d/a.sources\n${left}\nserver 10.81.0.1 port 1123\n`
    expect(given(text)).toMatchObject({ unfinishedSources: [] })
  })

  it('may have a line that chronyd does not understand', () => {
    const error = 'Could not parse server directive at line 1 in file /etc/chrony/sources.d/lab.sources'
    expect(given(`2026-12-24T22:16:31Z Fatal error : ${error}\n`)).toMatchObject({ rejected: [error] })
  })
})

describe('the journal of chronyd', () => {
  it('has the first error since the last start, without the noise of a container', () => {
    const lines = [
      'Starting chrony.service - chrony, an NTP client/server...',
      'Could not open /etc/old',
      'Starting chrony.service - chrony, an NTP client/server...',
      'CAP_SYS_TIME not present',
      'Could not open driftfile',
      'Could not add source 10.81.0.1 : Already in use'
    ]
    const observed = factsOf('controller1', withSection(healthy, 'chrony.journal', lines.join('\n'))).chrony?.facts
    expect(observed).toMatchObject({ facts: { firstError: 'Could not open driftfile' } })
  })
})
