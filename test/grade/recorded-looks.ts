import { listExpectedFacts } from '../../src/check/run.ts'
import { mapNodes } from '../../src/common/topology.ts'
import type { Course, CourseLab } from '../../src/course/course.ts'
import { parseRecordedFacts } from '../../src/grade/submission/evidence.ts'
import { addProbeRun } from '../../src/lab/checking/evidence.ts'
import { runProbes } from '../../src/lab/inspect/facts-reader.ts'
import type { RecordedOutput } from '../../src/lab/store/evidence.ts'
import { commandMark, joinOutput, splitOutput } from '../../src/probe/output.ts'
import { checkLab } from '../../src/prove/check-state.ts'
import type { LabRecording } from '../../src/prove/recording/format.ts'
import { answerFromRecording, restoreRecordedChecks } from '../../src/prove/recording/outputs.ts'
import { restoreSetting } from '../../src/prove/recording/replay-lab.ts'

/** Returns the output that a hand-in would collect in a recorded state, and a function that regrades such output. */
export const handInRecording = async (course: Course, whole: CourseLab, recording: LabRecording) => {
  const setting = restoreSetting(course, recording, 'en')
  const lab = restoreRecordedChecks(whole, recording.sections, () => {})
  const ask = answerFromRecording(recording.sections, setting.topology, () => {})
  const { recorded } = await runProbes(ask, setting.topology, { facts: listExpectedFacts([lab]), toExplain: [] })
  const regrade = async (looks: RecordedOutput['looks']) => {
    const facts = parseRecordedFacts(looks, [lab], setting.topology)
    const { checks } = await checkLab(setting, lab, {
      collect: async () => ({ facts, explained: async () => facts }),
      signal: new AbortController().signal
    })
    return checks.map(({ id, outcome, points, diagnoses }) => ({
      id,
      outcome,
      points,
      causes: diagnoses?.map(({ code, nodes }) => ({ code, nodes }))
    }))
  }
  return { setting, lab, ask, looks: addProbeRun([], recorded), regrade }
}

/** Adds lines to the output of each section's command, as if a learner had written them into each file. */
export const addToSections = (
  looks: RecordedOutput['looks'],
  writeLines: (section: string) => string
): RecordedOutput['looks'] =>
  looks.map((look) => ({
    ...look,
    nodes: mapNodes((node) => {
      const reply = look.nodes[node]
      if (!('output' in reply)) return reply
      const { sections, exitCode } = splitOutput(reply.output, reply.nonce)
      const longer = [...sections].map(([name, one]) => {
        const output = one.output.replace(
          new RegExp(`(?=${commandMark}[^${commandMark}]*$)`),
          () => `\n${writeLines(name)}\n`
        )
        return [name, { ...one, output }] as const
      })
      return { ...reply, output: joinOutput({ sections: new Map(longer), exitCode }, reply.nonce) }
    })
  }))
