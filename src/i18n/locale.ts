import { typeable } from './invocation.ts'
import type { Locale, Messages } from './messages.ts'

/** Windows sets no variable for the language. */
const ofSystem = (): string => (process.platform === 'win32' ? Intl.DateTimeFormat().resolvedOptions().locale : '')

/**
 * Chooses the language that was asked for, or else the language of the environment, in the order of POSIX: LC_ALL,
 * LC_MESSAGES, LANG.
 */
export const chooseLocale = (asked: string | undefined, environment: NodeJS.ProcessEnv): Locale => {
  const wanted = asked || environment['LC_ALL'] || environment['LC_MESSAGES'] || environment['LANG'] || ofSystem()
  return /^zh(?:[-_.]|$)/i.test(wanted) ? 'zh-CN' : 'en'
}

/** Loads the catalogue of one language. The other catalogues are not even parsed. */
export const loadMessages = async (locale: Locale): Promise<Messages> =>
  typeable(locale === 'zh-CN' ? (await import('./zh-CN/index.ts')).zhCN : (await import('./en/index.ts')).en)
