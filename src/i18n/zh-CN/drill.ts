import type { Messages } from '../messages.ts'

const meant = (name: string | undefined): string => (name === undefined ? '' : `你是不是要找 ${name}？`)

const time = (ms: number): string =>
  ms < 120_000
    ? `${(ms / 1000).toFixed(1)} 秒`
    : `${Math.floor(ms / 60_000)} 分 ${Math.floor((ms % 60_000) / 1000)} 秒`.replace(' 0 秒', '钟')

const writes = (things: string) => (p: { acknowledged: number; lost: number | null }) =>
  p.lost === null
    ? `服务没有恢复，无法统计丢失的${things}。`
    : `已确认的${things}共 ${p.acknowledged} 条，丢失 ${p.lost} 条。`

export const drill = {
  title: '故障演习',
  steps: {
    'check-health': '正在运行演习所需的检查',
    'prepare-drill': '正在准备控制节点',
    'start-client': '正在启动模拟用户的客户端',
    'place-fault': '正在等待用户的第一批反馈',
    'wait-for-client': '正在等待客户端连续 30 秒得到正常响应',
    'count-writes': '正在核对每一次已确认的写入',
    'repeat-fault': '正在验证中断是否会再次发生'
  },
  time,
  axis: '秒',
  operations: {
    row: '写入一行',
    connect: '新建连接写入',
    message: '发送消息',
    call: '调用服务',
    api: '请求 API',
    login: '登录',
    token: '验证令牌'
  },
  sources: {
    machines: '机器',
    corosync: 'Corosync',
    pacemaker: 'Pacemaker',
    haproxy: 'HAProxy',
    galera: 'Galera',
    rabbitmq: 'RabbitMQ',
    monitoring: '监控'
  },
  you: '你',
  legend: '= 正常  ~ 缓慢  ! 部分失败  x 全部失败',
  markLegend: '| 察觉  * 启动或停止  F 隔离  V 虚拟 IP  A 告警  $ 命令',
  unchanged: (seconds: number) => `… ${seconds} 秒内没有变化`,
  outage: (ms: number) => `中断 ${time(ms)}。`,
  soFar: (ms: number) => `目前累计中断 ${time(ms)}。`,
  failing: (operations: string) => `当前失败或缓慢：${operations}。`,
  served: '当前所有请求都正常。',
  rows: writes('记录'),
  messages: writes('消息'),
  paused: (ms: number) => `实验主机自身停顿了 ${time(ms)}，不计入中断。`,
  noticedFirst: (p: { source: string; ms: number }) => `${p.source} 最先察觉，用时 ${time(p.ms)}。`,
  unnoticed: '集群中没有任何系统报告异常。',
  list: {
    none: '本课程没有故障演习。',
    locked: (labs: string) => `需要先通过 ${labs}`,
    open: '未开始',
    running: '进行中',
    practised: (score: number) => `练习：${score}/100 分`,
    counted: (score: number) => `${score}/100 分`,
    brokenOff: '已中止',
    rule: '每个演习的第一次是练习。第二次会换一个原因或控制节点，并计入成绩。误报只是练习，不占这两次。',
    ruleInExam: '考试中，演习的第一次就计入成绩。'
  },
  begin: {
    counts: '本次演习计入成绩，除非它是误报。',
    practice: '本次演习是练习。',
    unpassed: (labs: string) => `你还没有通过这些实验：${labs}。只有它们的检查现在都能通过，演习才会开始。`,
    question: '现在会保存控制节点的状态，演习结束后回滚。开始吗？',
    notReady: (p: { check: string; lab: string }) =>
      `集群还不够健康，无法开始演习。实验 ${p.lab} 的这项检查未通过：${p.check}。`,
    goThere: (lab: string) => `查看原因：quorate check ${lab}`,
    budget: (ms: number) => `中断预算：${time(ms)}。`,
    next: `在新打开的 shell 中排查（quorate shell NODE），查看客户端的情况：quorate drill
说出你的判断：quorate drill answer
服务恢复后：quorate drill finish。放弃：quorate drill abort`,
    nextOfWork: `在新打开的 shell 中操作（quorate shell NODE），查看客户端的情况：quorate drill
完成后：quorate drill finish。放弃：quorate drill abort`
  },
  shift: {
    offer: '想连续处理三起事先不知道是哪个演习的事件：quorate drill on-call',
    title: (number: number, of: number) => `值班：第 ${number} 起事件，共 ${of} 起`,
    rules: '你只会收到用户的报告，而且它可能是误报。值班属于练习。',
    faults: (p: { all: number; unmet: number }) =>
      p.unmet === 0
        ? '适合你已通过实验的故障你都遇到过了，所以故障会重复。'
        : `适合你已通过实验的故障有 ${p.all} 种，其中 ${p.unmet} 种你还没遇到过。`,
    heading: (left: number) => (left > 0 ? `本班次到目前为止（还有 ${left} 起）` : '本班次已结束'),
    incident: (p: { number: number; drill: string | undefined; score: number }) =>
      `第 ${p.number} 起（${p.drill ?? '误报'}）：${p.score} 分。`,
    diagnosed: (ms: number) => `用时 ${time(ms)}作出正确诊断。`,
    undiagnosed: '没有作出正确诊断。',
    next: '处理下一起事件：quorate drill on-call'
  },
  answer: {
    title: '你的回答',
    questions: {
      isWrong: '出问题了吗？',
      system: '让用户受到影响的薄弱环节在哪个系统？',
      nodes: '在哪些控制节点上？',
      cause: '原因是什么？',
      evidence: '你的哪条命令可以证明？'
    },
    yes: '是，用户受到了影响',
    no: '没有，一切正常',
    allNodes: '全部三个',
    other: '以上都不是',
    none: '未回答',
    noCommand: '你在本次演习中还没有运行过命令。请先排查，再来回答。',
    choices: (option: string) => `${option} 的选项：`,
    changeable: '结束演习之前，你可以随时修改回答。'
  },
  finish: {
    question: '结束演习吗？评分之后，控制节点会回滚。',
    whileFailing: '客户端目前仍未得到正常响应。',
    abortQuestion: '放弃吗？你的回答会计分，修复不计分，控制节点会回滚。',
    rollingBack: '正在回滚控制节点，你可以先阅读复盘。',
    rolledBack: '控制节点已恢复到演习之前的状态。'
  },
  review: {
    verdicts: {
      repaired: '已修复：服务恢复了，原因也消除了。',
      mitigated: '服务恢复了，但原因没有消除。',
      'rolled-back': '这是回滚，不是修复。在生产环境中，快照之后的写入会全部丢失。',
      'not-served': '未修复：客户端没有连续 30 秒得到正常响应。',
      'given-up': '已放弃。',
      'left-alone': '判断正确：没有故障，你也没有改动集群。',
      'false-alarm': '其实没有故障。误报或多余的修复不得分。',
      done: '工作已完成。',
      'not-done': '还有控制节点上的工作没有完成。'
    },
    score: (total: number) => `${total} 分，满分 100 分`,
    parts: {
      notice: '发现出了问题',
      where: '指出系统和控制节点',
      why: '指出原因',
      evidence: '给出证据',
      work: '完成工作',
      service: '服务恢复',
      budget: '未超出中断预算',
      cause: '检查通过，中断不再发生',
      harm: '没有丢失已确认的写入',
      calm: '判断一切正常，且未作改动'
    },
    caps: {
      'lost-writes': '已确认的写入有丢失，本次演习最多得 50 分。',
      safeguard: '结束时隔离等保护措施处于关闭状态，本次演习最多得 50 分。'
    },
    slower: (ms: number) => `本机较慢，所以比通常的 ${time(ms)} 更长。`,
    unpassed: (checks: string) => `结束时未通过的检查：${checks}`,
    againBegins: '演习开始检验修复：尝试重现故障',
    again: (p: { ms: number; budget: number }) =>
      `演习尝试重现故障时，中断了 ${time(p.ms)}；修复后的集群最多中断 ${time(p.budget)}。`,
    right: (answer: string) => `正确答案：${answer}`,
    first: (answer: string) => `最初的回答：${answer}`,
    timeline: '时间线',
    events: '事件经过',
    moreEvents: (count: number) => `记录中还有 ${count} 条：--json`,
    errors: '客户端收到的错误',
    notes: '你的总结',
    askNotes: '请写三句话：发生了什么，为什么，今后怎样改进。',
    notesCommand: '保存总结：quorate drill review --notes "…"'
  },
  replay: {
    command: (p: { node: string; text: string }) => `你在 ${p.node} 上运行了：${p.text}`,
    hint: (name: string) => `通过集群图回看这次故障：quorate drill replay ${name}`,
    end: (name: string) => `查看原因和正确的修复方法：quorate drill review ${name}`
  },
  prove: {
    question: '每次排练都会破坏集群，然后回滚。继续吗？',
    right: '正确修复',
    wrong: '错误修复',
    unhealthy: (checks: string) => `之前或之后未通过：${checks}`
  },
  noRun: '还没有计入成绩的演习。',
  quoted: (notes: string) => `学生的总结：${notes}`,
  ui: {
    beginning: '正在开始演习',
    ending: '正在为演习评分',
    loading: '正在读取故障演习…',
    confirmKeys: 'Enter 是   Esc 否',
    choiceKeys: '↑↓ 选择   Enter 回答   Esc 返回',
    notesKeys: 'Enter 保存   Esc 返回',
    noReview: '你还没有做完这个演习，所以没有复盘。',
    over: '演习已在本窗口之外结束。'
  }
} as const satisfies Messages['drill']

const nameOf = { drill: '演习', fault: '故障', system: '系统', cause: '原因', repair: '修复方法' } as const

export const drillErrors = {
  'drill-name-unknown': (p) => ({
    message: `没有${nameOf[p.of]}“${p.id}”。${meant(p.nearest)}`,
    fix: p.known === '' ? '本课程中一个也没有。' : `可选的有：${p.known}。`
  }),
  'drill-running': (p) => ({
    message: `演习 ${p.name} 正在进行。结束之前不能运行检查、应用参考解答、保存快照或开始其他演习。`,
    fix: '请先结束演习：quorate drill finish 或 quorate drill abort'
  }),
  'shift-locked': (p) =>
    p.lab === undefined
      ? { message: '值班需要带有故障的演习，而本课程没有。', fix: '查看本课程的演习：quorate drill list' }
      : {
          message: '值班的事件来自所需实验都已通过的演习，目前还没有这样的演习。',
          fix: `查看每个演习需要哪些实验：quorate drill list。如果已经搭建好，请运行检查：quorate check ${p.lab}`
        },
  'drill-absent': () => ({ message: '没有正在进行的演习。', fix: '选择一个：quorate drill list' }),
  'drill-broken-off': (p) => ({
    message: `演习 ${p.drill} 在评分之前就中止了，例如因为已满两小时，或实验环境、本机被关闭。本次不计成绩，控制节点会在下次使用前回滚。`,
    fix: `重新开始：quorate drill ${p.drill}`
  }),
  'drill-unanswered': () => ({ message: '你还没有回答是否出了问题。', fix: '请先回答：quorate drill answer' }),
  'drill-system-first': () => ({
    message: '原因属于某个系统，而你还没有指出系统。',
    fix: '请加上 --system。查看选项：quorate drill answer'
  }),
  'drill-evidence': (p) => ({
    message: `你在本次演习中运行过的命令都不包含“${p.text}”。`,
    fix: '请在演习期间打开的 shell 中运行该命令，或用 quorate exec 运行，然后重新回答。'
  }),
  'drill-client-unserved': (p) => ({
    message: `还没有故障，客户端就得不到正常响应（${p.operation}：${p.detail ?? '响应时间超过一秒'}）。没有进行测量，控制节点已回滚。`,
    fix: '实验主机必须能访问虚拟 IP 和各个 broker，请检查控制节点的防火墙。如果本机很忙，请关闭其他程序。'
  }),
  'drill-overloaded': (p) => ({
    message: '演习期间本机负载过高，无法测量中断时间。这次演习不计入成绩，控制节点已经回滚。',
    fix: `请关闭其他程序，然后重新开始：quorate drill ${p.drill}`
  }),
  'drill-client-ended': (p) => ({
    message: '演习的客户端意外退出，因此没有结果。',
    fix: `客户端最后的输出在 ${p.log} 中。请重新开始演习。`
  }),
  'drill-no-symptom': (p) => ({
    message: '在你的集群里，这次的故障没有影响到客户端。本次不计成绩，控制节点已回滚。',
    fix: `换下一个原因：quorate drill ${p.drill}`
  }),
  'drill-step-failed': (p) => ({
    message: `演习的一个步骤在 ${p.node} 上${p.exitCode === undefined ? '没有结束' : `失败，退出码 ${p.exitCode}`}${p.detail === '' ? '' : `（${p.detail}）`}。本次不计成绩，控制节点已回滚。`,
    fix: '这个演习可能不适合你的配置。请重试，或换一个：quorate drill list'
  }),
  'drill-no-target': () => ({
    message: '没有控制节点担任该故障所需的角色，例如持有虚拟 IP。控制节点已回滚。',
    fix: '查看缺少什么：quorate check haproxy'
  }),
  'option-number': (p) => ({
    message: `${p.name} 需要一个 ${p.least} 到 ${p.most} 之间的数。`,
    fix: '请改正，或去掉该选项。'
  }),
  'exam-no-practice': (p) => ({ message: `演习 ${p.drill} 属于考试，不能练习。`, fix: '请去掉 --seed 再开始。' }),
  'recording-absent': (p) => ({
    message: p.name === undefined ? '你还没有做完任何演习。' : `没有“${p.name}”的记录，也没有这个文件。`,
    fix: '查看你的演习：quorate drill list'
  }),
  'recording-wrong': (p) => ({
    message: `${p.file} 不是本课程的演习记录。`,
    fix: '请指定数据目录中 drills/recordings 下的文件，并用 --course 指定对应的课程。'
  })
} satisfies Partial<Messages['errors']>
