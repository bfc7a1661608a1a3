import type { CheckProblem } from '../subjects/proofs.ts'

export const lessonRun = {
  question: '将新建三个控制节点来运行讲义，你自己的实验环境不受影响。继续吗？',
  noBlocks: (lab: string) => `${lab}：讲义中没有需要输入的命令块。`,
  green: '运行讲义中的命令块后全部通过',
  counts: (p: { blocks: number; skipped: number; faults: number }) =>
    `命令块：运行 ${p.blocks} 个，跳过 ${p.skipped} 个。${p.faults === 0 ? '' : `发现 ${p.faults} 个问题，因此没有运行故障测试。请修改讲义，或为它添加验证指令（docs/writing-a-lab.zh-CN.md）。`}`,
  step: {
    failed: '这一步失败了。',
    stopped: '这个命令块是故意失败的，但 shell 把它报告为错误。请给它加上 keep-going。',
    'did-not-fail': '这个命令块本应失败，却成功了。',
    'did-not-end': '这一步没有在时限内结束。',
    'shell-closed': 'shell 已经退出，或者无法打开。',
    'not-seen': '输出中没有预期的文字。',
    'no-controller': '验证指令“on”中的命令在所有控制节点上都失败了。',
    'not-allowed': '在实验主机上只运行 quorate 的以下命令：check、exec、packages、pager、rebuild、snapshot、status。'
  },
  page: {
    check: (p: CheckProblem) => `完成“${p.page}”后，检查 ${p.check} 没有通过。`,
    complaint: (p: CheckProblem) => `完成“${p.page}”后，检查 ${p.check} 把讲义要求做的事当成了错误。`
  }
} as const
