import * as z from 'zod'
import { stripControl } from '../../../base/text/control.ts'

/** A page lasts from its first ring until it is resolved. Times are from the lab host, in milliseconds since 1970. */
const pageSchema = z.object({
  /** Rings with the same key are about the same fault. */
  key: z.string(),
  what: z.string(),
  severity: z.string(),
  /** This controller rang first. An unknown sender is named by its address. */
  by: z.string(),
  openedAt: z.number(),
  rangAt: z.number(),
  resolvedAt: z.number().optional()
})
export type Page = z.infer<typeof pageSchema>

export const pagerSchema = z.object({
  /** The oldest page comes first. */
  pages: z.array(pageSchema).readonly(),
  /** The heartbeat is the last sign of life of a monitor, and wakes nobody. */
  heartbeat: z.object({ at: z.number(), by: z.string() }).optional(),
  /** This text says why the last request was refused, until a request is accepted. */
  refusal: z.string().optional()
})
export type Pager = z.infer<typeof pagerSchema>

export const silentPager: Pager = { pages: [] }

export type Ring = Pick<Page, 'key' | 'what' | 'severity'> & { readonly resolved: boolean }

/** At most this number of pages is kept. Resolved pages are dropped first. */
export const maxPages = 200

export const flattenText = (text: string, longest = 200): string =>
  stripControl(text.replace(/\s+/g, ' ')).trim().slice(0, longest).toWellFormed()

const plainSchema = z
  .object({
    what: z
      .string()
      .transform((text) => flattenText(text))
      .pipe(z.string().min(1)),
    severity: z.string().default('critical'),
    resolved: z.union([z.boolean(), z.stringbool()]).default(false)
  })
  .transform(({ what, severity, resolved }): Ring[] => [
    { key: what, what, severity: flattenText(severity, 20), resolved }
  ])

const texts = z.record(z.string(), z.string())

/** This schema reads the body of Alertmanager's webhook. */
const webhookSchema = z
  .object({
    alerts: z.array(
      z.object({
        status: z.enum(['firing', 'resolved']),
        labels: texts,
        annotations: texts.default({}),
        fingerprint: z.string().max(64)
      })
    )
  })
  .transform(({ alerts }): Ring[] =>
    alerts.map(({ status, labels, annotations, fingerprint }) => {
      const summary = annotations['summary'] ?? annotations['description'] ?? ''
      const place = labels['node'] ?? labels['instance'] ?? ''
      const name = [labels['alertname'] ?? '', summary.includes(place) ? '' : place].join(' ').trim()
      return {
        key: fingerprint,
        what: flattenText(summary === '' ? name : `${name}: ${summary}`),
        severity: flattenText(labels['severity'] ?? 'critical', 20),
        resolved: status === 'resolved'
      }
    })
  )

/** Reads JSON or a form, ignoring the content type, as `curl -d` calls both a form. A string is a refusal's reason. */
export const readRings = (body: string): readonly Ring[] | string => {
  let fields: object
  try {
    fields = body.trimStart().startsWith('{') ? JSON.parse(body) : Object.fromEntries(new URLSearchParams(body))
  } catch {
    return 'the body is not valid JSON'
  }
  const { data, error } = ('alerts' in fields ? webhookSchema : plainSchema).safeParse(fields)
  return data ?? `the field "${flattenText(error?.issues[0]?.path.join('.') ?? '')}" is missing or invalid`
}

export const isOpen = ({ resolvedAt }: Page): boolean => resolvedAt === undefined

/** A ring for an open page makes no new page, so that several monitors may report one fault. */
export const applyRing = (pager: Pager, { resolved, ...ring }: Ring, by: string, at: number): Pager => {
  if (ring.severity.toLowerCase() === 'heartbeat') return resolved ? pager : { ...pager, heartbeat: { at, by } }
  const open = pager.pages.find((page) => page.key === ring.key && isOpen(page))
  if (open !== undefined) {
    const changed = resolved ? { ...open, resolvedAt: at } : { ...open, ...ring, rangAt: at }
    return { ...pager, pages: pager.pages.map((page) => (page === open ? changed : page)) }
  }
  if (resolved) return pager
  const dropped =
    pager.pages.length < maxPages ? undefined : (pager.pages.find((page) => !isOpen(page)) ?? pager.pages[0])
  return {
    ...pager,
    pages: [...pager.pages.filter((page) => page !== dropped), { ...ring, by, openedAt: at, rangAt: at }]
  }
}
