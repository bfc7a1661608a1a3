import { typeable } from './invocation.ts'
import type { Locale, Messages } from './messages.ts'

/** Windows sets no variable for the language. */
const ofSystem = (): string => (process.platform === 'win32' ? Intl.DateTimeFormat().resolvedOptions().locale : '')

/** The language that was asked for, else that of the environment, in POSIX order: LC_ALL, LC_MESSAGES, LANG. */
export const chooseLocale = (asked: string | undefined, environment: NodeJS.ProcessEnv): Locale => {
  const wanted = asked || environment['LC_ALL'] || environment['LC_MESSAGES'] || environment['LANG'] || ofSystem()
  return /^zh(?:[-_.]|$)/i.test(wanted) ? 'zh-CN' : 'en'
}

/** Loads the catalogue of one language; the others are not even parsed. */
export const loadMessages = async (locale: Locale): Promise<Messages> =>
  typeable(locale === 'zh-CN' ? (await import('./zh-CN/index.ts')).zhCN : (await import('./en/index.ts')).en)
