import { describe, expect, it } from 'vitest'
import { parseHostCalls } from '../../src/course/lesson/host-calls.ts'
import { findCodeBlocks, readLessonText } from '../../src/course/lesson/lesson.ts'
import { loadSharedCourse } from '../support/shared-course.ts'

describe('a block for the lab host', () => {
  it('can be run by the UI in every built-in lesson', async () => {
    const lessons = await Promise.all((await loadSharedCourse('labs')).labs.map((lab) => readLessonText(lab, 'en')))
    const blocks = lessons.flatMap(findCodeBlocks).filter(({ info }) => info === 'host')
    expect(blocks.length).toBeGreaterThan(30)
    expect(blocks.filter(({ text }) => parseHostCalls(text) === undefined)).toEqual([])
  })

  it('becomes the arguments that a shell would pass', () => {
    expect(
      parseHostCalls('# Look\nquorate status  # first\n\nquorate exec all -- sh -c \'ls * > "a b"\' --yes')
    ).toEqual([['status'], ['exec', 'all', '--', 'sh', '-c', 'ls * > "a b"', '--yes']])
  })

  it.each([
    'quorate status\nls',
    'quorate status | head',
    'quorate status; quorate labs',
    'quorate status > file',
    'quorate exec all -- echo $HOME',
    'quorate exec all -- echo "$(id)"',
    'quorate exec all -- ls *',
    "quorate exec all -- echo 'open",
    'QUORATE_HOME=/a quorate status',
    'quorate destroy',
    'quorate solve galera',
    'quorate snapshot restore a --yes',
    'quorate reset -y',
    'quorate packages --mirror=https://example.org',
    'quorate check --junit file',
    'quorate --course other status',
    'quorate exec --course other -- true',
    'quorate goto ____',
    ''
  ])('is not run if it is %j', (block) => {
    expect(parseHostCalls(block)).toBeUndefined()
  })
})
