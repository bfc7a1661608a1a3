import { checkLab } from '../../src/authoring/proofs/check-state.ts'
import type { LabRecording } from '../../src/authoring/proofs/recording/format.ts'
import { answerFromRecording, restoreRecordedChecks } from '../../src/authoring/proofs/recording/outputs.ts'
import { restoreSetting } from '../../src/authoring/proofs/recording/replay-lab.ts'
import { mapNodes } from '../../src/base/topology.ts'
import { listExpectedFacts } from '../../src/checks/judge/run.ts'
import type { Course, CourseLab } from '../../src/course/course.ts'
import { parseRecordedFacts } from '../../src/grading/submission/evidence.ts'
import { commandMark, joinOutput, splitOutput } from '../../src/probes/output.ts'
import type { RecordedOutput } from '../../src/progress/store/evidence.ts'
import { addProbeRun } from '../../src/testbed/checking/evidence.ts'
import { runProbes } from '../../src/testbed/inspect/facts-reader.ts'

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
