interface Where {
  readonly place: string
  readonly nodes: string
}

export const remarks = {
  title: (count: number) => `复查意见：以下 ${count} 项设置没有经过任何检查。它们可能没有问题。`,
  kinds: {
    differs: ({ place, nodes }: Where) => `${place}，只有 ${nodes} 上有`,
    lacks: ({ place, nodes }: Where) => `${place}，${nodes} 上缺少`,
    changed: ({ place, nodes }: Where) => `${place}，已改动：${nodes}`,
    added: ({ place, nodes }: Where) => `${place}，已添加：${nodes}`
  },
  inFailure: (where: string) => `没有检查评判过这项设置：${where}`,
  more: (p: { count: number; lab: string }) => `查看其余 ${p.count} 项：quorate check ${p.lab} --verbose`,
  dismissWith: (id: string) => `隐藏其中一条，直到那一行有变化：quorate dismiss ${id}`,
  dismissed: (count: number) => `已隐藏 ${count} 条复查意见，直到相应的行有变化。`,
  inUi: {
    notice: (count: number) => `按 w 查看 ${count} 条复查意见。`,
    ask: (p: { id: string; line: string }) => `隐藏 ${p.id}（${p.line}）吗？y：隐藏，D：下一条`,
    none: '没有可以隐藏的复查意见。'
  }
} as const

export const remarksErrors = {
  'remark-unknown': (p: { id: string }) => ({
    message: `没有复查意见“${p.id}”。`,
    fix: '请使用已通过的实验下方列出的 id：quorate check LAB'
  })
} as const
