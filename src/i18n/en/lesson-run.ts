import type { CheckProblem } from '../subjects/proofs.ts'

/** These texts are for `verify --lesson`. */
export const lessonRun = {
  question: 'Three new controllers are created for the lesson; your own are not touched. Go on?',
  noBlocks: (lab: string) => `${lab}: the lesson has no blocks to type.`,
  green: 'green after the blocks of the lesson',
  counts: (p: { blocks: number; skipped: number; faults: number }) =>
    `Blocks: ${p.blocks} run, ${p.skipped} skipped.${p.faults === 0 ? '' : ` Faults: ${p.faults}, so the experiments did not run. Correct the lesson, or give it an instruction (docs/writing-a-lab.md).`}`,
  step: {
    failed: 'this failed.',
    stopped: 'this block fails on purpose, but the shell reports that as an error. Mark it with keep-going.',
    'did-not-fail': 'this block should have failed, but it succeeded.',
    'did-not-end': 'this did not end in time.',
    'shell-closed': 'the shell has ended, or could not be opened.',
    'not-seen': 'the expected text was not in the output.',
    'no-controller': 'the command of the instruction «on» succeeded on no controller.',
    'not-allowed':
      'on the lab host, only these commands of Quorate are run: check, exec, packages, pager, rebuild, snapshot, status.'
  },
  page: {
    check: (p: CheckProblem) => `After «${p.page}», the check ${p.check} does not pass.`,
    complaint: (p: CheckProblem) =>
      `After «${p.page}», the check ${p.check} blames something that the lesson has asked for.`
  }
} as const
