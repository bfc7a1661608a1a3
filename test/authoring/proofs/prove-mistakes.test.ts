import { describe, expect, it, vi } from 'vitest'
import { type Observed, observeState, type ProofContext, passesChecks } from '../../../src/authoring/proofs/observe.ts'
import { type Checked, judgeLab } from '../../../src/authoring/proofs/proofs.ts'
import { proveMistakes } from '../../../src/authoring/proofs/prove-mistakes.ts'
import { nameMistakeState, type State } from '../../../src/authoring/proofs/states.ts'
import { buildTopology, defaultPrefix } from '../../../src/base/topology.ts'
import { drawValues } from '../../../src/course/variables.ts'
import { requireCourseLab } from '../../../src/progress/study/study.ts'
import { original, replay } from './copy.ts'

vi.mock('../../../src/authoring/proofs/observe.ts')

const values = drawValues(original.file.variables, 'seed', buildTopology(defaultPrefix))
const lab = requireCourseLab(original, 'lab-tour')
/** Two that the same check catches: they are made one after the other. */
const mistakes = lab.mistakes.filter(({ name }) => ['overwritten', 'own-name-on-loopback'].includes(name))
const { replayed } = await replay(original, lab)

/** A recording may have other mistakes, too. Their failures are left out. */
const resultIn = (state: State) => {
  const result = replayed.find((one) => one.states.includes(state))?.result
  return result && { ...result, checks: result.checks.filter(({ id }) => id === 'lab-tour.names') }
}

/** What becomes of the script of the second mistake. */
type Second = 'works' | 'fails until a rollback' | 'changes nothing'

/** Controllers that answer with the recording of the state that they are in. */
const prove = async (second: Second) => {
  const log: string[] = []
  let state: State = 'solved'
  let isMended = false
  const exec = async (_node: string, [, , script = '', name = '']: readonly string[]) => {
    const mistake = mistakes.find((one) => name === `${one.name}.sh`)
    if (mistake !== undefined) {
      if (second === 'fails until a rollback' && isMended) return { exitCode: 1, stdout: '', stderr: 'in the way' }
      if (second !== 'changes nothing' || mistake === mistakes[0]) state = nameMistakeState(mistake.name)
      log.push(mistake.name)
    } else if (script.includes('nft flush ruleset')) {
      state = 'solved'
      isMended = true
    }
    return { exitCode: 0, stdout: '', stderr: '' }
  }
  vi.mocked(passesChecks).mockImplementation(async () => state === 'solved')
  vi.mocked(observeState).mockImplementation(
    async (_context, _lab, states) => ({ states, result: resultIn(state) }) as unknown as Observed
  )
  const context = {
    open: { controllers: { exec }, manifest: { slowness: 1 } },
    study: { values },
    job: { signal: new AbortController().signal },
    onPart: () => undefined
  } as unknown as ProofContext
  const rollBack = async (): Promise<void> => {
    state = 'solved'
    isMended = false
    log.push('rolled back')
  }
  const checked: Checked[] = []
  await proveMistakes(
    { context: () => context, rollBack, onState: async (one) => void checked.push(one) },
    lab,
    mistakes
  )
  const proof = judgeLab(
    lab,
    mistakes.map(({ name }) => nameMistakeState(name)),
    checked
  )
  return { log, ok: proof.mistakes.map(({ ok }) => ok) }
}

describe('mistakes that are proved one after the other', () => {
  it('need no rollback where what they did was put back', async () => {
    expect(await prove('works')).toEqual({ log: ['overwritten', 'own-name-on-loopback'], ok: [true, true] })
  })

  it('are made once more after a rollback where something was left in their way', async () => {
    expect(await prove('fails until a rollback')).toEqual({
      log: ['overwritten', 'rolled back', 'own-name-on-loopback'],
      ok: [true, true]
    })
  })

  it('count against the lab if they are not caught after a rollback either', async () => {
    expect(await prove('changes nothing')).toEqual({
      log: ['overwritten', 'own-name-on-loopback', 'rolled back', 'own-name-on-loopback'],
      ok: [true, false]
    })
  })
})
