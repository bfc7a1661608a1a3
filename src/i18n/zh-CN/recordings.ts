import type { RecordingFault, StatusCounts } from '../subjects/proofs.ts'

export const recordings = {
  question: (count: number) => `需要录制 ${count} 个状态。为此会新建三个控制节点，你自己的实验环境不受影响。继续吗？`,
  title: (lab: string, release: number) => `Debian ${release} 上的 ${lab}`,
  fault: (fault: RecordingFault) =>
    fault.kind === 'stale'
      ? `录制文件已过期${fault.awaitsSolved ? '，solved 状态再次通过后即可沿用' : ''}。有变化的部分：${fault.changed.join('、')}`
      : { missing: '尚未录制', edited: '录制文件被修改过或已损坏' }[fault.kind],
  carried: '沿用 ',
  counts: ({ fresh, oldExplanations, carried, stale }: StatusCounts) =>
    `录制文件：${fresh} 个最新${oldExplanations === 0 ? '' : `（其中 ${oldExplanations} 个的失败说明较旧）`}，${carried} 个沿用${stale === 0 ? '' : `，${stale} 个过期`}。${carried === 0 ? '' : '沿用的录制文件可以测试检查项，但不能证明当前的课程正确。'}`,
  recordWith: (command: string) => `录制缺少的或已过期的状态：${command}`,
  readWith: (command: string) => `查看学生会看到的内容：${command}`,
  refused: (name: string) =>
    `${name}：回放的结论与实际运行的结论不同，因此没有保存这次的录制文件。请重试；如果再次出现，请报告这个问题。`,
  together: (names: string) => `与以下错误做法一起录制：${names}。因它们而失败的检查没有列出。`
} as const

export const recordingsErrors = {
  'state-unknown': (p: { lab: string; name: string; nearest: string | undefined }) => ({
    message: `实验 ${p.lab} 中没有名为“${p.name}”的错误做法或其他做法。${p.nearest === undefined ? '' : `你是指 ${p.nearest} 吗？`}`,
    fix: `列出它们：quorate verify --replay ${p.lab}。其余的状态是 start、solved、start-again 和 solved-again。`
  }),
  'state-not-on-release': (p: { name: string; release: number }) => ({
    message: `Debian ${p.release} 上的验证不包括 ${p.name}。`,
    fix: '请用 --release 选择另一个版本，并且不要使用 --short。'
  }),
  'release-without-recording': (_: Record<string, never>) => ({
    message: '选项 --release 用于选择录制文件。在你自己的控制节点上验证时，使用的是它们运行的版本。',
    fix: '请加上 --record 或 --replay，或者去掉 --release。'
  })
} as const
