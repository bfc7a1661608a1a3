// What learners see under `controller1$`, in all recordings of real controllers.

import { describe, expect, it } from 'vitest'
import { readLabRecordings } from '../../src/authoring/proofs/recording/replay-lab.ts'
import { buildTopology } from '../../src/base/topology.ts'
import { commandMark, joinOutput, splitSteps } from '../../src/probes/output.ts'
import { resolveStep } from '../../src/probes/probe.ts'
import { readOutput } from '../../src/probes/read.ts'
import { listSections, type NamedSection, nameSection, probeIds } from '../../src/probes/registry.ts'
import { buildScript, buildSection } from '../../src/probes/script.ts'
import { getSentText, getShownText } from '../../src/probes/shell.ts'
import { loadSharedCourse } from '../support/shared-course.ts'

const node = 'controller1'
const nonce = 'c'.repeat(32)
const course = await loadSharedCourse('labs')
const recordings = (await Promise.all(course.labs.map((lab) => readLabRecordings(course, lab, 13))))
  .flatMap((byName) => [...byName.values()])
  .filter((recording) => recording !== undefined)

const findEvidence = (one: NamedSection, output: string, prefix = '10.99') => {
  const sections = new Map([[nameSection(one), { output, exitCode: 0 }]])
  const script = { sections: [one], context: { node, topology: buildTopology(prefix) }, nonce } as const
  return readOutput(script, joinOutput({ sections, exitCode: 0 }, nonce))[one.probe]?.evidence[one.name]
}

/** Whether the words of a line stand in a text in the same order. */
const isExcerpt = (line: string, text: string): boolean => {
  let at = 0
  return line.split(/[\s,]+|(?=\/>)|(?=>)/).every((word) => {
    at = text.indexOf(word, at)
    return at >= 0
  })
}

describe.each(listSections(probeIds).map((one) => [nameSection(one), one] as const))(
  'the evidence of %s',
  (name, one) => {
    it('names the command that runs between the marks', () => {
      const context = { node, topology: buildTopology('10.99') } as const
      const command = resolveStep(one.section.command, context)
      const ran = /^begin_command\n([\s\S]*)\nend_command$/m.exec(
        buildSection(one.section, context).replace(/^\( /, '')
      )?.[1]
      const { uses } = one.section
      if (ran?.startsWith(`printf '%s\\n' "$${uses}"`)) {
        expect(buildScript([one], context, nonce, 1).text).toContain(`${uses}=$(${getShownText(command)} 2>&1)`)
      } else expect(ran).toBe(`${getSentText(command)}\ncode=$?`)
      expect(findEvidence(one, `${commandMark}x\n${commandMark}`)?.command).toBe(
        getShownText(command).replaceAll('$found', 'x')
      )
    })

    it('has only what that command printed', () => {
      const outputs = new Map(
        recordings.flatMap(({ sections, prefix }) => {
          const printed = sections[name]?.nodes[node]
          return printed && 'output' in printed ? [[printed.output, prefix] as const] : []
        })
      )
      expect(outputs.size).toBeGreaterThan(0)
      for (const [output, prefix] of outputs) {
        const { before, command } = splitSteps(output)
        const lines = findEvidence(one, output, prefix)?.output.split('\n') ?? []
        expect(lines.filter((line) => !isExcerpt(line, command?.output ?? before))).toEqual([])
      }
    })
  }
)

describe('evidence', () => {
  const processes = listSections(['memcached']).find(({ name }) => name === 'processes') as NamedSection

  it('leaves out the output of the steps before and after the command', () => {
    expect(findEvidence(processes, `before\n${commandMark}7 8\nshown\n${commandMark}after\n`)).toEqual({
      command: 'ps -o pid,stat,args -p 7 8',
      output: 'shown\n'
    })
  })

  it('is missing where the command did not run', () => {
    expect(findEvidence(processes, '')).toBeUndefined()
  })

  it('names no command for the output of an earlier release', () => {
    expect(findEvidence(processes, 'process 7 (memcached) S')?.command).toBe('# memcached.processes')
  })

  it('takes no further command from a controller', () => {
    expect(findEvidence(processes, `${commandMark}7; $(reboot)\n${commandMark}`)?.command).not.toMatch(/[;$(]/)
  })
})
