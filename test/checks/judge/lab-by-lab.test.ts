import { describe, expect, it } from 'vitest'
import { answerFromRecording } from '../../../src/authoring/proofs/recording/outputs.ts'
import { readLabRecording, restoreSetting } from '../../../src/authoring/proofs/recording/replay-lab.ts'
import type { LabResult } from '../../../src/checks/judge/outcome.ts'
import { type CheckRun, runChecks } from '../../../src/checks/judge/run.ts'
import { formatLabLine, formatScreen } from '../../../src/cli/check/check-screen.ts'
import { createPage } from '../../../src/cli/check/check-text.ts'
import { Localization } from '../../../src/course/localization.ts'
import { en } from '../../../src/i18n/en/index.ts'
import { nameSection } from '../../../src/probes/registry.ts'
import { requireCourseLab } from '../../../src/progress/study/study.ts'
import { createPaint } from '../../../src/render/terminal/paint.ts'
import { runProbes } from '../../../src/testbed/inspect/facts-reader.ts'
import { original as course } from '../../authoring/proofs/copy.ts'

describe('the checks of several labs, with a stopped API in the last', async () => {
  const haproxy = requireCourseLab(course, 'haproxy')
  // The first check of that lab stands for an earlier lab: it has passed, and needs fewer probes.
  const earlier = { ...haproxy, id: 'earlier', checks: structuredClone(haproxy.checks.slice(0, 1)) }
  const labs = [earlier, haproxy]
  const recording = (await readLabRecording(course, haproxy, 13, 'mistake.api-stopped'))!
  const { topology, values } = restoreSetting(course, recording, 'en')
  const answer = answerFromRecording(recording.sections, topology, () => undefined)

  const check = async (onLab?: (result: LabResult, asked: readonly string[]) => void) => {
    const asked: string[] = []
    const ask: typeof answer = (node, sections) => {
      if (node === 'controller1') asked.push(...sections.map(nameSection))
      return answer(node, sections)
    }
    const run: CheckRun = {
      course,
      labs,
      localization: new Localization({ messages: en, locale: 'en', values }),
      collect: (wanted) => runProbes(ask, topology, wanted),
      clock: { now: () => 0, sleep: async () => undefined },
      signal: new AbortController().signal,
      onLab: onLab && ((result) => onLab(result, [...asked]))
    }
    return { report: await runChecks(run), asked }
  }
  const told: { result: LabResult; asked: readonly string[] }[] = []
  const atOnce = await check()
  const inTurn = await check((result, asked) => told.push({ result, asked }))

  it('tell of the passed lab before the probes of the other are asked, and keep the failure for the report', () => {
    expect(told.map(({ result }) => [result.id, result.outcome])).toEqual([['earlier', 'pass']])
    expect(told[0]?.asked.filter((name) => name.startsWith('galera.'))).toEqual([])
    expect(inTurn.asked.filter((name) => name.startsWith('galera.'))).not.toEqual([])
  })

  it('ask the same sections as one probe run, and give the same report with the same causes', () => {
    expect(inTurn.asked.toSorted()).toEqual(atOnce.asked.toSorted())
    expect(inTurn.report.outcome).toBe('fail')
    expect(inTurn.report).toEqual(atOnce.report)
  })

  it('do not print the line of a lab twice', () => {
    const terminal = { messages: en, locale: 'en', columns: 80, rows: 24, paint: createPaint(false, true) } as const
    const line = formatLabLine(told[0]!.result, createPage(terminal, values))
    expect(formatScreen(terminal, inTurn.report, labs, values)).toContain(line)
    expect(formatScreen({ ...terminal, printed: new Set([line]) }, inTurn.report, labs, values)).not.toContain(line)
  })
})
