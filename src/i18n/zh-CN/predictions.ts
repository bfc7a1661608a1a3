export const predictions = {
  ask: (question: string) => `**预测。** ${question}`,
  keys: '按 `a` 作答，或按 `S` 跳过。不计分。',
  earlierFirst: '请先回答（`a`）或跳过（`S`）本页前面的预测。',
  hiddenInUi: '回答（`a`）或跳过（`S`）预测之后，这里会显示结果。',
  hiddenUntilRun: '运行上面的命令之后，这里会显示结果。如果命令是你自己输入的，或者无法运行，请按 `S`。',
  noted: '已记下你的预测。现在动手试一试，之后讲义会说明发生了什么，以及你的预测对不对。',
  right: (answer: string) => `**你的预测正确：** ${answer}。`,
  wrong: (answer: string) => `**你的预测与结果不同：** ${answer}。`,
  shown: '已显示本页第一个隐藏的结果。',
  commands: (p: { lab: string; id: string }) =>
    `不计分。用 \`quorate quiz ${p.lab} --answer ${p.id}=答案\` 作答，或用 \`quorate quiz ${p.lab} --skip ${p.id}\` 跳过。`,
  hidden: '结果已隐藏。请先回答或跳过预测，再重新阅读本页。',
  numbered: (number: number) => `预测 ${number}`,
  askNumbered: (p: { number: number; question: string }) => `**预测 ${p.number}。** ${p.question}`,
  atEnd: (number: number) => `预测 ${number} 的结果见文末。`,
  outcomes: '预测的结果',
  title: '预测',
  none: '本页没有待回答的预测，也没有隐藏的结果。',
  skipped: '已跳过。讲义现在会显示结果。'
} as const

export const lessonParts = {
  variantInUi: (p: { shown: string; names: readonly string[] }) =>
    `本讲义显示的是 **${p.shown}** 的做法。按 \`v\` 切换：${p.names.join('、')}。`,
  variantInRead: (p: { shown: string; other: string; lab: string }) =>
    `本讲义显示的是 **${p.shown}** 的做法。切换方法：\`quorate read ${p.lab} --variant ${p.other}\``,
  variant: (name: string) => `**使用 ${name}：**`,
  afterVariants: '**以下各种做法相同：**',
  chosen: (name: string) => `讲义现在显示 ${name} 的做法。`,
  noVariants: '本讲义只有一种做法。',
  optional: '**选读。** 这个话题可以跳过，不计入本实验的用时。'
} as const

export const predictionsErrors = {
  'not-a-prediction': (p: { id: string; known: string }) => ({
    message: `“${p.id}”不是本讲义里的预测，没有跳过任何题目。`,
    fix: p.known === '' ? '本讲义没有预测。' : `预测有：${p.known}。`
  })
} as const
