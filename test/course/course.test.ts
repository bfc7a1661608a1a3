import { describe, expect, it } from 'vitest'
import { type CourseLab, listNeededLabs, listPackageSets } from '../../src/course/course.ts'
import { loadSharedCourse } from '../support/shared-course.ts'

const course = await loadSharedCourse('labs')
const labOf = (id: string): CourseLab => {
  const lab = course.labs.find((candidate) => candidate.id === id)
  if (lab === undefined) throw new Error(`no lab ${id}`)
  return lab
}
const needing = (id: string, ...needs: readonly string[]): CourseLab => ({ ...labOf('ntp'), id, needs: [...needs] })

describe('the packages of a lab', () => {
  it('are in an archive of their own where they are optional, so that the lab works without them', () => {
    const lab = { ...labOf('ntp'), packages: ['chrony'], optionalPackages: ['ntpsec'] }
    expect(listPackageSets(lab)).toMatchObject([
      { id: 'ntp', packages: ['chrony'] },
      { id: 'ntp_optional', packages: ['ntpsec'] }
    ])
  })

  it('need no archive where there are none', () => {
    expect(listPackageSets(labOf('ntp'))).toEqual([])
  })
})

describe('what a lab builds on', () => {
  it('comes in the order of the course, whatever the order in which it is named', () => {
    const named = { ...labOf('haproxy'), needs: ['pacemaker', 'galera'] }
    expect(listNeededLabs(course, named).map(({ id }) => id)).toEqual(['galera', 'pacemaker'])
  })

  it('is also what those labs build on', () => {
    const labs = [needing('a'), needing('b', 'a'), needing('c'), needing('d', 'b')]
    expect(listNeededLabs({ labs }, needing('e', 'd')).map(({ id }) => id)).toEqual(['a', 'b', 'd'])
  })

  it('may be nothing', () => {
    expect(listNeededLabs(course, labOf('pacemaker'))).toEqual([])
  })
})
