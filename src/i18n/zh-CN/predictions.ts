export const predictions = {
  ask: (question: string) => `**预测。** ${question}`,
  keys: '按 `a` 作答，或按 `S` 跳过。不计分。',
  earlierFirst: '请先回答（`a`）或跳过（`S`）本页前面的预测。',
  hiddenInUi: '回答（`a`）或跳过（`S`）预测之后，这里会显示结果。',
  commands: (p: { lab: string; id: string }) =>
    `不计分。用 \`quorate quiz ${p.lab} --answer ${p.id}=答案\` 作答，或用 \`quorate quiz ${p.lab} --skip ${p.id}\` 跳过。`,
  hidden: '结果已隐藏。请先回答或跳过预测，再重新阅读本页。',
  numbered: (number: number) => `预测 ${number}`,
  askNumbered: (p: { number: number; question: string }) => `**预测 ${p.number}。** ${p.question}`,
  atEnd: (number: number) => `预测 ${number} 的结果见文末。`,
  outcomes: '预测的结果',
  title: '预测',
  none: '本页没有待回答的预测。',
  skipped: '已跳过。讲义现在会显示结果。'
} as const

export const predictionsErrors = {
  'not-a-prediction': (p: { id: string; known: string }) => ({
    message: `“${p.id}”不是本讲义里的预测，没有跳过任何题目。`,
    fix: p.known === '' ? '本讲义没有预测。' : `预测有：${p.known}。`
  })
} as const
