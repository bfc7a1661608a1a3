import { BaseSequencer, type TestSpecification } from 'vitest/node'

const longFiles = /test\/(?:prove\/course|vm\/launcher|tui\/screens|cli\/check-screen|cli\/calls|wander\/wander)\.test/

/** On a fresh clone, Vitest starts the largest files first. A small file that takes long would then run alone at the end. */
export class LongFilesFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]) {
    const rank = ({ moduleId }: TestSpecification) => (longFiles.test(moduleId) ? 0 : 1)
    const projects = Map.groupBy(await super.sort(files), ({ project }) => project)
    return [...projects.values()].flatMap((own) => own.toSorted((first, second) => rank(first) - rank(second)))
  }
}
