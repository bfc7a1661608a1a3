/** The languages of Quorate are named by their BCP 47 tags. */
export const locales = ['en', 'zh-CN'] as const
export type Locale = (typeof locales)[number]
