// Most licences require their notice with every copy of the code, so this module collects the notices of a bundle.

import { readdirSync, readFileSync } from 'node:fs'
import { join } from 'node:path'

const noticeFile = /^(?:licen[cs]e|copying|notice)(?:[.-].*)?$/i

/** This text is for packages that name their licence but do not include its text. */
const withoutText =
  'The package brings no text of its licence; it is that of the other packages here under the same licence.'

/** This pattern matches the folder of a package in the path of one of its files. */
const packageFolder = /^.*node_modules\/(?:@[^/]+\/)?[^/]+/

/** This part of esbuild's metafile says how much of each source is in each file of a bundle. */
export interface BundledFiles {
  readonly outputs: Readonly<Record<string, { readonly inputs: Readonly<Record<string, { bytesInOutput: number }>> }>>
}

/** Returns the text of the notices of each package in a bundle. */
export const collectNotices = (root: string, { outputs }: BundledFiles): string => {
  const folders = Object.values(outputs)
    .flatMap(({ inputs }) => Object.entries(inputs))
    .flatMap(([file, { bytesInOutput }]) => (bytesInOutput > 0 ? (packageFolder.exec(file)?.[0] ?? []) : []))
  return [...new Set(folders)]
    .sort()
    .map((folder) => {
      const { name, version, license, author } = JSON.parse(readFileSync(join(root, folder, 'package.json'), 'utf8'))
      const texts = readdirSync(join(root, folder))
        .filter((file) => noticeFile.test(file))
        .map((file) => readFileSync(join(root, folder, file), 'utf8').trim())
      const by = typeof author === 'string' ? author : author?.name
      const heading = [`${name} ${version}`, license, by].filter(Boolean).join(', ')
      const notices = texts.length > 0 ? texts : [withoutText]
      return [heading, '-'.repeat(heading.length), ...notices, ''].join('\n\n')
    })
    .join('\n')
}
