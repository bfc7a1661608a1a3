import { readFileSync } from 'node:fs'
import { join } from 'node:path'
import { rootFolder } from './root.ts'

const versionOf = (manifest: unknown): string =>
  typeof manifest === 'object' && manifest !== null && 'version' in manifest ? String(manifest.version) : '0'

export const version = versionOf(JSON.parse(readFileSync(join(rootFolder, 'package.json'), 'utf8')))

export const isAtLeast = (found: string, lowest: string): boolean =>
  /^\d+\.\d+\.\d+/.test(found) && found.localeCompare(lowest, 'en', { numeric: true }) >= 0
