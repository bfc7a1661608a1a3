import { fileURLToPath } from 'node:url'
import * as fc from 'fast-check'
import { describe, expect, it } from 'vitest'
import { groupMistakes } from '../../../src/authoring/proofs/mistake-groups.ts'
import { loadCourse } from '../../../src/course/load/loader.ts'
import type { CheckDefinition } from '../../../src/course/schema/check.ts'
import { labSchema, type MistakeDefinition } from '../../../src/course/schema/lab.ts'

const text = { en: 'text', 'zh-CN': '文字' }

interface Shape {
  readonly checks: readonly {
    readonly id: string
    readonly needs?: readonly string[]
    readonly experiment?: true
    /** The fact that it expects; by default one of its own. */
    readonly fact?: string
  }[]
  readonly mistakes: readonly {
    readonly name: string
    readonly fails: readonly string[]
    /** Only a rollback takes it back. */
    readonly lasting?: true
  }[]
}

const labOf = ({ checks, mistakes }: Shape): { checks: CheckDefinition[]; mistakes: MistakeDefinition[] } =>
  labSchema.parse({
    id: 'lab',
    title: text,
    summary: text,
    minutes: 10,
    points: 0,
    tasks: [{ id: 'task', title: text, hints: [text, text, text] }],
    checks: checks.map(({ id, needs = [], experiment, fact = id }) => ({
      id,
      task: 'task',
      title: text,
      points: 1,
      why: text,
      needs,
      ...(experiment === undefined
        ? { tier: 'service', expect: { [`memcached.${fact}`]: true } }
        : { tier: 'experiment', experiment: [{ says: text, run: 'true' }] })
    })),
    mistakes: mistakes.map(({ name, fails, lasting }) => ({
      name,
      on: ['controller1'],
      fails,
      diagnosis: 'x.y',
      ...(lasting && { undo: false })
    }))
  })

const groupsOf = (shape: Shape): string[][] => groupMistakes(labOf(shape)).map((group) => group.map(({ name }) => name))

describe('mistakes that are made at one time', () => {
  it('are those that different checks catch', () => {
    const checks = [{ id: 'a' }, { id: 'b' }]
    const mistakes = [
      { name: 'one', fails: ['a'] },
      { name: 'two', fails: ['b'] },
      { name: 'three', fails: ['a'] }
    ]
    expect(groupsOf({ checks, mistakes })).toEqual([['one', 'two'], ['three']])
  })

  it('do not hide each other behind a check that must pass first, however far before', () => {
    const checks = [
      { id: 'a' },
      { id: 'b', needs: ['a'] },
      { id: 'c', needs: ['b'] },
      ...['d', 'e', 'f'].map((id) => ({ id }))
    ]
    const mistakes = [
      { name: 'late', fails: ['c'] },
      { name: 'early', fails: ['a'] },
      { name: 'aside', fails: ['d'] }
    ]
    expect(groupsOf({ checks, mistakes })).toEqual([['late', 'aside'], ['early']])
  })

  it('leave alone what an experiment is to catch', () => {
    const checks = [{ id: 'a' }, { id: 'b', experiment: true as const }, { id: 'c' }]
    const mistakes = [
      { name: 'one', fails: ['a'] },
      { name: 'seen-by-experiment', fails: ['b'] },
      { name: 'two', fails: ['c'] }
    ]
    expect(groupsOf({ checks, mistakes })).toEqual([['one', 'two'], ['seen-by-experiment']])
  })

  it('are not those that two checks judge by the same fact: the cause of one would be shown at the other', () => {
    const checks = [{ id: 'a', fact: 'accounts' }, { id: 'b', fact: 'accounts' }, { id: 'c' }]
    const mistakes = [
      { name: 'one', fails: ['a'] },
      { name: 'two', fails: ['b'] },
      { name: 'three', fails: ['c'] }
    ]
    expect(groupsOf({ checks, mistakes })).toEqual([['one', 'three'], ['two']])
  })

  it('leave alone what spoils a check that most others need: it is the likelier cause of whatever else fails', () => {
    const checks = [{ id: 'running' }, { id: 'a', needs: ['running'] }, { id: 'b', needs: ['running'] }, { id: 'c' }]
    const mistakes = [
      { name: 'stopped', fails: ['running'] },
      { name: 'aside', fails: ['c'] }
    ]
    expect(groupsOf({ checks, mistakes })).toEqual([['stopped'], ['aside']])
  })

  it('come last, and together, where only a rollback takes them back', () => {
    const checks = [{ id: 'a' }, { id: 'b' }, { id: 'c' }]
    const mistakes = [
      { name: 'one', fails: ['a'], lasting: true as const },
      { name: 'two', fails: ['b'] },
      { name: 'three', fails: ['c'], lasting: true as const }
    ]
    expect(groupsOf({ checks, mistakes })).toEqual([['two'], ['one', 'three']])
  })

  it('are each in one group, and can be told apart there, whatever the lab', async () => {
    const ids = ['a', 'b', 'c', 'd', 'e', 'f']
    const shapes = fc.record({
      // A check needs only those before it, as lint demands.
      checks: fc.tuple(
        ...ids.map((id, index) => fc.record({ id: fc.constant(id), needs: fc.subarray(ids.slice(0, index)) }))
      ),
      mistakes: fc
        .array(fc.subarray(ids, { minLength: 1 }), { maxLength: 12 })
        .map((all) => all.map((fails, index) => ({ name: `m${index}`, fails })))
    })
    await fc.assert(
      fc.property(shapes, (shape) => {
        const groups = groupMistakes(labOf(shape))
        expect(
          groups
            .flat()
            .map(({ name }) => name)
            .sort()
        ).toEqual(shape.mistakes.map(({ name }) => name).sort())
        for (const group of groups) {
          for (const one of group) {
            for (const other of group) {
              if (one === other) continue
              expect(one.fails.filter((id) => other.fails.includes(id))).toEqual([])
              const needs = shape.checks.filter(({ id }) => other.fails.includes(id)).flatMap(({ needs }) => needs)
              expect(one.fails.filter((id) => needs.includes(id))).toEqual([])
            }
          }
        }
      })
    )
  })

  it('save at least a quarter of the rounds of the proof', async () => {
    const course = await loadCourse(fileURLToPath(new URL('../../../labs', import.meta.url)))
    const groups = course.labs.flatMap((lab) => groupMistakes(lab))
    expect(groups.length).toBeLessThan(0.75 * groups.flat().length)
  })
})
