import { describe, expect, it } from 'vitest'
import { buildTopology } from '../../src/base/topology.ts'
import { addBlockIds } from '../../src/course/lesson/block-ids.ts'
import { readBlocks } from '../../src/course/lesson/blocks.ts'
import { prepareShownSection } from '../../src/course/lesson/gaps.ts'
import { parseLesson, readLessonText } from '../../src/course/lesson/lesson.ts'
import { readPages } from '../../src/course/lesson/lesson-steps.ts'
import { drawValues, fillPlaceholders } from '../../src/course/variables.ts'
import { renderDocument } from '../../src/render/markdown/render.ts'
import { createPaint } from '../../src/render/terminal/paint.ts'
import { original } from '../authoring/proofs/copy.ts'

const values = drawValues(original.file.variables, 'seed', buildTopology('10.77'))

describe.each(original.labs)('a block of $id', (lab) => {
  it('has one id: in both languages, with and without the hints, and in the steps', async () => {
    const blocks = await readBlocks(lab, { course: original, values })
    const ids = blocks.map(({ id }) => id)
    const shown = async (locale: 'en' | 'zh-CN', hints: number) =>
      parseLesson(addBlockIds(await readLessonText(lab, locale))).flatMap((section) => {
        const { markdown } = prepareShownSection(section, lab.tasks, { [section.task ?? '']: hints })
        const { code } = renderDocument(fillPlaceholders(markdown, values), {
          columns: 80,
          paint: createPaint(false, true)
        })
        return code.flatMap(({ kind, id }) => (kind === 'sh' ? [id] : []))
      })
    const steps = (await readPages(lab)).flatMap((page) => page.steps)
    const pages = parseLesson(addBlockIds(await readLessonText(lab, 'zh-CN')))
    expect(blocks.filter(({ id, page }) => !pages[page - 1]?.markdown.includes(id))).toEqual([])
    expect(new Set(ids).size).toBe(ids.length)
    expect(await shown('zh-CN', 9)).toEqual(ids)
    expect(await shown('en', 0)).toEqual(blocks.flatMap(({ id, isHint }) => (isHint ? [] : id)))
    expect(steps.flatMap((step) => (step.kind === 'block' ? step.id : []))).toEqual(
      blocks.flatMap(({ id, isOptional }) => (isOptional ? [] : id))
    )
  })
})
