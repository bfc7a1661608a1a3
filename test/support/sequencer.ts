import { BaseSequencer, type TestSpecification } from 'vitest/node'

const longFiles =
  /test\/(?:smoke\/smoke|authoring\/proofs\/course|cli\/vm\/launcher|tui\/screens|cli\/calls|testbed\/wander\/wander)\.test/

/** On a fresh clone, Vitest starts the largest files first. A small file that takes long would then run alone at the end. */
export class LongFilesFirst extends BaseSequencer {
  override async sort(files: TestSpecification[]) {
    const rank = ({ moduleId }: TestSpecification) => (longFiles.test(moduleId) ? 0 : 1)
    // A worker ends when the next file belongs to another project, so the files of a project stay together.
    const projects = [...Map.groupBy(await super.sort(files), ({ project }) => project).values()]
    return projects
      .toSorted((first, second) => first.length - second.length)
      .flatMap((own) => own.toSorted((first, second) => rank(first) - rank(second)))
  }
}
