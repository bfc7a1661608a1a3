import { setImmediate } from 'node:timers/promises'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { environmentError } from '../../../src/base/errors.ts'
import { type CourseLab, isOfQuestions, isStandalone, listNeededLabs } from '../../../src/course/course.ts'
import { planStages, solveSideBySide } from '../../../src/testbed/solving/side-by-side.ts'
import { loadSharedCourse } from '../../support/shared-course.ts'

const labOf = (id: string, needs: readonly string[] = [], isAlone = false) =>
  ({ id, needs, tasks: [], solvedAlone: isAlone || undefined }) as unknown as CourseLab

const tooSlow = () => environmentError('script-too-slow', { script: 'a.sh', node: 'controller1' })

const courses = fc
  .array(fc.record({ needs: fc.array(fc.nat(), { maxLength: 2 }), isAlone: fc.boolean() }), { maxLength: 7 })
  .map((drawn) =>
    drawn.map(({ needs, isAlone }, at) => labOf(`${at}`, at === 0 ? [] : needs.map((need) => `${need % at}`), isAlone))
  )

describe('solving labs side by side', () => {
  it('puts the four services of the built-in course into one stage, and later labs into stages of their own', async () => {
    const course = await loadSharedCourse('labs')
    const labs = course.labs.filter((lab) => !isOfQuestions(lab) && !isStandalone(course, lab))
    expect(planStages(labs).map((stage) => stage.map(({ id }) => id).join(' '))).toEqual([
      'memcached',
      'lab-tour ntp galera rabbitmq pacemaker haproxy keystone monitoring',
      'recovery',
      'maintenance'
    ])
  })

  it('solves each lab once, after its needs, and beside no lab that has to be alone', async () => {
    await fc.assert(
      fc.asyncProperty(courses, fc.scheduler(), async (labs, scheduler) => {
        const [running, done] = [new Set<CourseLab>(), [] as CourseLab[]]
        const solving = solveSideBySide(labs, async (lab, turns) => {
          running.add(lab)
          expect(done).toEqual(expect.arrayContaining([...listNeededLabs({ labs }, lab)]))
          if ([...running].some(({ solvedAlone }) => solvedAlone)) expect(running.size).toBe(1)
          await turns.runScript(() => scheduler.schedule(Promise.resolve()))
          running.delete(lab)
          done.push(lab)
        })
        await scheduler.waitFor(solving)
        expect(done.map(({ id }) => id).toSorted()).toEqual(labs.map(({ id }) => id))
      })
    )
  })

  it('finishes scripts that work only alone, in whichever order the scripts end', async () => {
    const scriptsOfLabs = fc.array(fc.array(fc.boolean(), { maxLength: 3 }), { maxLength: 4 })
    await fc.assert(
      fc.asyncProperty(scriptsOfLabs, fc.scheduler(), async (needsQuiet, scheduler) => {
        const running = new Set<{ hadCompany: boolean }>()
        let finished = 0
        const script = (isTouchy: boolean) => async () => {
          const run = { hadCompany: false }
          running.add(run)
          if (running.size > 1) for (const other of running) other.hadCompany = true
          await scheduler.schedule(Promise.resolve())
          running.delete(run)
          if (isTouchy && run.hadCompany) throw tooSlow()
          finished += 1
        }
        const solving = solveSideBySide(
          needsQuiet.map((_, at) => labOf(`${at}`)),
          async ({ id }, turns) => {
            for (const isTouchy of needsQuiet[Number(id)]!)
              await turns.runScript(script(isTouchy), { usesApt: Number(id) % 2 === 0 })
          }
        )
        await scheduler.waitFor(solving)
        expect(finished).toBe(needsQuiet.flat().length)
      }),
      { numRuns: 300 }
    )
  })

  it('reports a script that also fails alone, after the other labs have ended, and skips the labs that need it', async () => {
    const events: string[] = []
    const solving = solveSideBySide([labOf('bad'), labOf('good'), labOf('later', ['bad'])], ({ id }, turns) =>
      turns.runScript(async () => {
        await setImmediate()
        events.push(id)
        if (id === 'bad') throw tooSlow()
      })
    )
    await expect(solving).rejects.toThrow('script-too-slow')
    expect(events).toEqual(['good', 'bad', 'bad'])
  })

  it('lets one lab at a time use apt, the later labs first, while the other scripts go on', async () => {
    const events: string[] = []
    await solveSideBySide([labOf('early'), labOf('plain'), labOf('middle'), labOf('late')], ({ id }, turns) =>
      turns.runScript(
        async () => {
          events.push(`+${id}`)
          await setImmediate()
          events.push(`-${id}`)
        },
        { usesApt: id !== 'plain' }
      )
    )
    expect(events.filter((event) => !event.includes('plain')).join(' ')).toBe(
      '+late -late +middle -middle +early -early'
    )
    expect(events.indexOf('+plain')).toBeLessThan(events.indexOf('-late'))
  })

  it('does not repeat a script that has failed without company', async () => {
    let runs = 0
    const solving = solveSideBySide([labOf('first'), labOf('second', ['first'])], (_, turns) =>
      turns.runScript(async () => {
        runs += 1
        throw tooSlow()
      })
    )
    await expect(solving).rejects.toThrow('script-too-slow')
    expect(runs).toBe(1)
  })
})
