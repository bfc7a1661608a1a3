export const handIn = {
  title: '提交作业',
  expected: (p: { points: number; possible: number }) =>
    `按最近的检查结果，这些实验得 ${p.points} 分，满分 ${p.possible} 分。`,
  open: '还可以得到的分数：',
  openIn: (p: { lab: string; parts: readonly string[] }) => `${p.lab}：${p.parts.join('，')}`,
  parts: {
    checks: (points: number) => `检查 ${points} 分`,
    experiments: (points: number) => `演练 ${points} 分`,
    questions: (points: number) => `未作答的题目 ${points} 分`
  },
  experiments: '提交时会运行全部演练，通过的都计分。你的 shell 会被关闭，控制节点会重启。',
  better: (p: { lab: string; now: number; points: number; snapshot: string }) =>
    `警告：${p.lab} 现在是 ${p.now} 分，而你在快照 ${p.snapshot} 中有 ${p.points} 分。如要提交那个状态：先运行 quorate snapshot restore ${p.snapshot}，再运行 quorate submit ${p.lab}`,
  question: '确定提交当前状态吗？',
  askStudent: '学生名单中你的姓名或学号：',
  keptEarlier: (file: string) => `原来的文件已另存为 ${file}`,
  lower: (p: { file: string; points: number; isBestCounted: boolean }) =>
    `警告：同样的实验，${p.file} 的得分更高（${p.points} 分）。如果两个文件都交，${p.isBestCounted ? '每个实验以最好的结果' : '以较新的'}为准。`,
  copied: (file: string) => `已复制到本机：${file}`,
  copiedLater: '退出 Quorate 时，这个文件会复制到本机。',
  send: 'Quorate 不会发送任何内容。请把这个文件交给你的教师。',
  working: '正在评分',
  keys: 'Enter 生成文件，Esc 返回。',
  doneKeys: 'Enter 返回。'
} as const
