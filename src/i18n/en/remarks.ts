interface Where {
  readonly place: string
  readonly nodes: string
}

export const remarks = {
  title: (count: number) =>
    count === 1
      ? 'A remark: no check has judged this setting. It may be fine.'
      : `Remarks: no check has judged these ${count} settings. They may be fine.`,
  kinds: {
    differs: ({ place, nodes }: Where) => `${place}, only on ${nodes}`,
    lacks: ({ place, nodes }: Where) => `${place}, missing on ${nodes}`,
    changed: ({ place, nodes }: Where) => `${place}, changed on ${nodes}`,
    added: ({ place, nodes }: Where) => `${place}, added on ${nodes}`
  },
  inFailure: (where: string) => `No check has judged this: ${where}`,
  more: (p: { count: number; lab: string }) => `See ${p.count} more: quorate check ${p.lab} --verbose`,
  dismissWith: (id: string) => `Hide one until its line changes: quorate dismiss ${id}`,
  dismissed: (count: number) =>
    count === 1 ? 'The remark is hidden until its line changes.' : 'The remarks are hidden until their lines change.',
  inUi: {
    notice: (count: number) => `Press w for ${count === 1 ? 'a remark' : `${count} remarks`} on your settings.`,
    ask: (p: { id: string; line: string }) => `Hide ${p.id} (${p.line})? y: yes, D: ask about the next one`,
    none: 'There is no remark to hide.'
  }
} as const

export const remarksErrors = {
  'remark-unknown': (p: { id: string }) => ({
    message: `There is no remark «${p.id}».`,
    fix: 'Take its id from the list under a passed lab: quorate check LAB'
  })
} as const
