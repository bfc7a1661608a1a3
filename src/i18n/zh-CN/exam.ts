import type { Messages } from '../messages.ts'

export const exam: Messages['exam'] = {
  none: '目前没有已开放或已安排的考试。',
  taken: (id) => `你的考试 ${id} 已结束。目前没有其他已开放或已安排的考试。`,
  destroyInExam: (id) =>
    `警告：你正在参加考试 ${id}。这会删除你在考试中的作答，以及考试开始时保存的作业。计时不会停止。要在同一组控制节点上重新开始，请运行：quorate reset`,
  planned: (p) => `考试 ${p.id} 将于 ${p.opens} 开放。`,
  notHeld: (id) => `教师还没有开始考试 ${id}。`,
  rules: (labs) =>
    `考试内容：${labs}。你会得到全新的控制节点和新的参数值，没有提示，也没有参考解答。你之前的作业会在考试结束后恢复。控制节点就绪后才开始计时。`,
  reopened: '教师为你重新开放了这场考试，你将从结束时的状态继续。你确认后开始计时。',
  question: (left) => `考试时间为从现在起 ${left} 分钟。开始吗？`,
  preparing: '正在为考试准备控制节点',
  running: (
    p
  ) => `考试 ${p.id} 正在进行，还剩 ${p.minutesLeft} 分钟。${p.labs.length > 0 ? `打开考试：quorate learn ${p.labs[0]}` : ''}${p.drills?.length ? '\n考试中的演习以第一次为准：quorate drill list' : ''}
做完之后：quorate exam end`,
  closes: (time) => `${time} 结束`,
  minutesLeft: (left) => `还剩 ${left} 分钟`,
  left: (left) => `考试：还剩 ${left} 分钟`,
  clock: (left) => `考试还剩 ${left} 分钟，按 E 结束`,
  isOpen: '考试已开放：按 E',
  warning: (left) => `你的考试将在 ${left} 分钟后结束。请保存正在编辑的文件。`,
  ended: '考试已经结束。所有人都交卷或教师放行后，这个连接会断开。届时请重新登录，你自己的课桌会保持离开时的样子。',
  advice: { runPattern: '(?<=请|^)运行[：: ]?', press: (key) => `按 ${key}`, askInstructor: '请按 ! 向教师求助。' },
  closedLab: {
    prompt: '你的成果和 shell 都会保留。按 Enter 查看实验列表。',
    keys: 'Enter 实验列表'
  },
  isOver: '考试时间已到。回到之前的作业：quorate exam end',
  endQuestion: (left) => `你还剩 ${left} 分钟，结束后不能重新开始。结束考试吗？`,
  returning: '考试已结束。正在恢复你之前的作业',
  saved: '你的考试结果已为教师保存，之前的作业已恢复。',
  handIn: (id) => `考试结果已保存，之前的作业已恢复。请提交：quorate submit ${id} --student 学号 --out ${id}.quorate`,
  goOn: '按 Enter 继续。',
  noted: '你的答案已保存。',
  lastCounts: '考试中以最后一次作答为准，不会告诉你是否正确。',
  answered: (count, of) => `已答 ${count}/${of}`,
  states: {
    planned: '尚未开放',
    open: '已开放，开始考试：quorate exam',
    over: '时间已到',
    done: '已完成',
    missed: '缺考'
  },
  listed: (p) => `考试 ${p.id}（${p.labs}），${p.from} 至 ${p.to}：${p.standing}`
}

export const examErrors = {
  'lab-not-open': (p) => ({
    message: `${p.lab} 将于 ${new Date(p.until).toLocaleString('zh-CN', { dateStyle: 'medium', timeStyle: 'long', timeZone: p.timeZone })} 开放。`,
    fix: '查看已开放的内容：quorate labs'
  }),
  'lab-in-exam': (p) => ({
    message: `实验 ${p.lab} 是考试 ${p.exam} 的内容，现在不能打开。`,
    fix: p.isTaken
      ? '你已参加过这场考试。至少要等所有人都考完，其中的实验才会开放。查看其他实验：quorate labs'
      : '开始考试，或查看开放时间：quorate exam'
  }),
  'exam-running': (p) => ({
    message: `考试 ${p.exam} 期间不能这样做。考试内容：${p.labs}。`,
    fix: '请在结束考试之后重新运行这条命令：quorate exam end'
  }),
  'exam-over': (_) => ({ message: '考试时间已到，这个答案没有保存。', fix: '回到之前的作业：quorate exam end' }),
  'exam-destroyed': (_) => ({
    message: '考试已结束。考试用的控制节点已被删除，因此没有保存任何内容，之前的作业也已丢失。',
    fix: '请告诉教师。新建控制节点：quorate up'
  }),
  'exam-none-running': (_) => ({ message: '你现在不在考试中。', fix: '查看下一场考试：quorate exam' }),
  'exam-not-in-course': (p) => ({
    message: `你正在参加考试 ${p.exam}，但这门课程里没有这场考试。`,
    fix: '请用 --course 指定包含它的课程，或询问教师。'
  }),
  'exam-alone': (p) => ({
    message: `考试 ${p.exam} 依据单独保存的副本评分，所以在班级中不能和实验一起评分。`,
    fix: '请只写考试的名称，实验另用一条命令评分。'
  }),
  'exam-not-taken': (p) => ({
    message: `没有参加考试 ${p.exam}，因此没有可评分的内容。`,
    fix: '成绩册里对应的单元格会留空，除非教师在调整文件里给分。'
  }),
  'exam-graded-by-instructor': (_) => ({
    message: '在班级里，考试由教师保存和评分。',
    fix: '你不需要提交。评语见：quorate messages'
  }),
  'exam-unknown': (p) => ({
    message: `班级的课程里没有考试 ${p.id}。${p.known && `现有的考试：${p.known}。`}`,
    fix: '请把它写在 course.yaml 的 grading.exams 下，再把课程交给班级：quorate class add'
  }),
  'exam-other-held': (p) => ({
    message: `班级正在进行考试 ${p.exam}。`,
    fix: `请先把它进行到结束：quorate class exam ${p.exam}`
  })
} satisfies Partial<Messages['errors']>
