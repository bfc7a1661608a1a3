import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import type { DoctorFinding, DoctorFindingId } from '../../../src/engines/engine.ts'
import { en } from '../../../src/i18n/en/index.ts'
import type { Language } from '../../../src/i18n/messages.ts'
import { zhCN } from '../../../src/i18n/zh-CN/index.ts'
import { measureWidth } from '../../../src/render/terminal/cells.ts'
import { createPaint } from '../../../src/render/terminal/paint.ts'
import { planSetup, type Survey } from '../../../src/testbed/machines/setup-plan.ts'
import { drawSurvey, formatMegabytes } from '../../../src/tui/setup/setup-rows.ts'

const paint = createPaint(false, true)
const english: Language = { locale: 'en', messages: en }
const chinese: Language = { locale: 'zh-CN', messages: zhCN }

const findingIds = Object.keys(en.doctor.findings) as DoctorFindingId[]

const someFinding = fc.record({
  id: fc.constantFrom(...findingIds),
  level: fc.constantFrom('ok' as const, 'warn' as const, 'error' as const),
  detail: fc.constantFrom('lxd lxcfs dnsmasq-base nftables btrfs-progs mmdebstrap squashfs-tools', '12.0 GiB', '详情'),
  fixable: fc.boolean()
})

const letters = (text: string): string => text.replaceAll(/\s/g, '')

describe('what is said before anything is set up', () => {
  const findings: readonly DoctorFinding[] = [
    { id: 'lxd.packages', level: 'error', detail: 'lxd lxcfs', fixable: true },
    { id: 'lxd.disk', level: 'warn', detail: '5.0 GiB', fixable: false },
    { id: 'lxd.platform', level: 'ok', detail: 'linux x64', fixable: false }
  ]

  it('tells a screen reader in words what is wrong', () => {
    const spoken = createPaint(false, true, { spoken: true })
    const rows = drawSurvey(
      { engine: 'lxd', findings, plan: planSetup('lxd', findings, 'absent') },
      100,
      english,
      spoken
    )
    expect(rows.filter((row) => /^(?:To be fixed|Attention|All right): /.test(row))).toHaveLength(3)
    expect(rows.join('')).not.toMatch(/[✔✖]/)
  })

  it('names the engine, what will be done and how large it is, and what this machine has', () => {
    const rows = drawSurvey(
      { engine: 'lxd', findings, plan: planSetup('lxd', findings, 'absent') },
      100,
      english,
      paint
    )
    const text = rows.join('\n')
    expect(text).toContain('LXD runs the controllers, as containers.')
    expect(text).toContain('1 Install packages: lxd lxcfs. Up to 30 MB to fetch, 105 MB on disk.')
    expect(text).toMatch(/2 Build the image of a controller, one to three minutes: 190 MB/)
    expect(text).toContain('4.3 GB on disk')
    expect(text.indexOf('✖ Programs that the engine needs')).toBeLessThan(text.indexOf('! Only 5.0 GiB'))
    expect(text.indexOf('! Only 5.0 GiB')).toBeLessThan(text.indexOf('✔'))
    // The user is not asked to fix anything that Quorate fixes itself.
    expect(text).not.toContain('doctor --fix')
  })

  it('speaks of libvirt and a box where the controllers are virtual machines', () => {
    const some: readonly DoctorFinding[] = [
      { id: 'vagrant.libvirt', level: 'error', detail: '', fixable: true },
      { id: 'vagrant.box', level: 'warn', detail: 'quorate/controller-0123456789ab', fixable: false }
    ]
    const survey: Survey = { engine: 'vagrant', findings: some, plan: planSetup('vagrant', some, 'absent') }
    const text = drawSurvey(survey, 100, english, paint).join('\n')
    expect(text).toContain('Vagrant runs the controllers, as virtual machines.')
    expect(text).toContain('1 Start libvirt')
    expect(text).toMatch(/2 Build the box for the machines.* 250 MB/s)
    // The plan builds the box: there is nothing for the person to do about it.
    expect(text).not.toContain('quorate up')
  })

  it('says first what only the person can put right, and how', () => {
    const permission: DoctorFinding = {
      id: 'lxd.permission',
      level: 'error',
      detail: 'lxd',
      fixable: false
    }
    const blocked = drawSurvey(
      { engine: 'lxd', findings: [...findings, permission], plan: planSetup('lxd', findings, 'absent') },
      100,
      english,
      paint
    ).join('\n')
    expect(blocked).toContain(en.tui.setup.blocked)
    expect(blocked).toContain('quorate doctor --fix, which adds you')
    expect(blocked).not.toContain('Build the image')
  })

  it('is never wider than the window, and nothing of it is lost', async () => {
    await fc.assert(
      fc.property(
        fc.array(someFinding, { maxLength: 12 }),
        fc.constantFrom('absent' as const, 'stopped' as const, 'partial' as const, 'running' as const),
        fc.constantFrom(60, 80, 120, 200),
        fc.constantFrom(english, chinese),
        (some, lab, columns, language) => {
          const survey: Survey = { engine: 'incus', findings: some, plan: planSetup('incus', some, lab) }
          const rows = drawSurvey(survey, columns, language, paint)
          for (const row of rows) expect(measureWidth(row)).toBeLessThanOrEqual(columns)
          const whole = letters(rows.join(''))
          expect(whole).toContain(letters(language.messages.tui.setup.intro))
          for (const { id, level, detail } of some) {
            expect(whole).toContain(letters(language.messages.doctor.findings[id][level]({ detail }).message))
          }
        }
      ),
      { numRuns: 80 }
    )
  })
})

describe('a size', () => {
  it('has three digits at most', () => {
    expect([
      formatMegabytes(29_900_000, 'en'),
      formatMegabytes(4_300_000_000, 'en'),
      formatMegabytes(640_000_000, 'zh-CN')
    ]).toEqual(['30 MB', '4.3 GB', '640 MB'])
  })
})
