// The images of a lesson become part of its page, so that the page needs no other file.

import { readFileSync, realpathSync } from 'node:fs'
import { extname, join, sep } from 'node:path'

const mediaTypes: Readonly<Record<string, string>> = {
  '.png': 'png',
  '.jpg': 'jpeg',
  '.jpeg': 'jpeg',
  '.gif': 'gif',
  '.webp': 'webp',
  '.svg': 'svg+xml'
}

/** Reads an image as a `data:` address. A page may be published, so a file outside the lab's folder counts as missing. */
export const embedImage = (folder: string, href: string): string | undefined => {
  try {
    const file = realpathSync(join(folder, decodeURI(href)))
    const type = mediaTypes[extname(file).toLowerCase()]
    if (type === undefined || !file.startsWith(realpathSync(folder) + sep)) return undefined
    return `data:image/${type};base64,${readFileSync(file, 'base64')}`
  } catch {
    return undefined
  }
}
