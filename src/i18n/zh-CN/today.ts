import type { NamedChallenge } from '../subjects/work.ts'

export const today = {
  title: '今天',
  questions: (count: number) => `复习之前实验中的 ${count} 道题，不计分`,
  challenge: (p: NamedChallenge) => (p.kind === 'build' ? `不看讲义搭建 ${p.lab}` : `找出并修复 ${p.lab} 中的错误`),
  withCommand: (p: { text: string; command: string }) => `今天：${p.text}。请运行：quorate ${p.command}`,
  inUi: (text: string) => `今天：${text}。请打开界面后按 w：quorate learn`,
  place: (p: { at: number; of: number }) => `今天的第 ${p.at} 题，共 ${p.of} 题`,
  nothing: '今天没有要复习的内容。通过一个实验几天之后，它的题目和挑战会出现在这里。'
} as const
