type FileOfUnit = Readonly<Record<'on' | 'path' | 'unit' | 'pattern', string>> & { readonly resource?: string }

export const check = {
  yes: '是',
  no: '否',
  nothing: '无',
  emptyList: '无',
  list: (items: readonly string[]) => items.join('、'),
  concerned: (nodes: readonly string[]) => nodes.join('、'),
  allNodes: '三个控制节点',
  on: (nodes: string) => `（${nodes}）`,
  withAllNodes: (p: { text: string; nodes: string }) =>
    // The list may also be the value of a fact, such as the members of a cluster.
    p.text.replace(new RegExp(` ?${p.nodes} (?=[上的])`, 'g'), '三个控制节点'),
  matchers: {
    gte: (p: { limit: number }) => `至少 ${p.limit}`,
    lte: (p: { limit: number }) => `至多 ${p.limit}`,
    oneOf: (p: { values: readonly string[] }) => `${p.values.join('、')} 之一`,
    matches: (p: { pattern: string }) => `符合 /${p.pattern}/ 的文字`,
    includes: (p: { value: string }) => `包含 ${p.value}`,
    lacks: (p: { value: string }) => `不含 ${p.value}`,
    not: (p: { of: string }) => `不是“${p.of}”`,
    same: '各控制节点相同',
    distinct: '各控制节点互不相同'
  },
  fact: (p: { fact: string; value: string }) => `${p.fact}：${p.value}`,
  statements: (statements: readonly string[]) => statements.join('；'),
  scopes: {
    any: (p: { of: string }) => `至少一个控制节点上：${p.of}`,
    'exactly-one': (p: { of: string }) => `恰好一个控制节点上：${p.of}`
  },
  seen: (p: { value: string; nodes: readonly string[] }) => `${p.value}（${p.nodes.join('、')}）`,
  tally: (p: { failed: number; runs: number }) => `${p.runs} 次尝试中有 ${p.failed} 次失败`,
  progress: {
    start: (p: { system: string; nodes: string }) => `${p.nodes} 上的 ${p.system} 正在启动`,
    'state-transfer': (p: { system: string; nodes: string }) => `${p.nodes} 上的 ${p.system} 正在进行状态传输`,
    election: (p: { system: string; nodes: string }) => `${p.nodes} 上的 ${p.system} 正在选举协调者`,
    measurement: (p: { system: string; nodes: string }) => `${p.nodes} 上的 ${p.system} 正在测量时间源`,
    change: () => '有服务刚刚发生了变化',
    'time-left': (seconds: number) => `改动之后，最多可能需要 ${seconds} 秒才会生效。`,
    waiting: (p: { reasons: string; seconds: number }) => `最多再等 ${p.seconds} 秒：${p.reasons}。`,
    still: (reasons: string) => `仍有可能通过：${reasons}。`,
    longer: (labs: string) => `要继续等待：quorate check ${labs} --watch`
  },
  nearMiss: {
    case: (p: { found: string; wanted: string }) => `“${p.found}”与“${p.wanted}”只是大小写不同。`,
    'stray-character': (p: { found: string; wanted: string }) => `“${p.found}”与“${p.wanted}”只是标点或空格不同。`
  },
  experiment: {
    silent: '没有任何输出',
    unanswered: (p: { value: string }) => `没有及时应答：${p.value}`,
    printed: (p: { node: string; value: string }) => `在${/^\w/.test(p.node) ? ` ${p.node} ` : p.node}上：${p.value}`,
    notPassed: (printed: string) => `这一步没有通过。${printed}`,
    nobody: '没有找到执行这一步的控制节点',
    undone: '故障撤除后，集群恢复正常',
    notBack: '集群没有恢复',
    fencing: '故障测试期间',
    fenced: (p: { target: string; time: string; client: string; reason: string | undefined }) =>
      `${p.target} 在 ${p.time} 被隔离${p.reason === undefined ? '' : `，原因是“${p.reason}”`}，请求来自 ${p.client}`,
    measured: (p: { outageMs: number; acknowledged: number; lost: number }) =>
      `客户端的服务中断了 ${(p.outageMs / 1000).toFixed(1)} 秒，${p.acknowledged} 次写入中丢失了 ${p.lost} 次`,
    begins: (p: { at: number; of: number; check: string }) => `第 ${p.at} 项故障测试（共 ${p.of} 项）：${p.check}`,
    step: (p: { at: number; of: number; says: string }) => `第 ${p.at} 步（共 ${p.of} 步）：${p.says}`,
    withVictim: ({ text, victim }: { text: string; victim?: string }) =>
      victim === undefined
        ? text
        : text
            .replace(/ ?(?<!作为)目标节点 ?/g, ` ${victim} `)
            .replace(/(?<=[，。：；]) | (?=[，。：；])/g, '')
            .trim(),
    round: (labs: string) => `每个控制节点各重启一次，检验这些实验：${labs}`,
    reboots: (node: string) => `正在重启 ${node}`,
    awaitsRound: (check: string) => `${check} 目前的步骤都已通过，重启部分稍后进行。`,
    secondTry: (check: string) => `${check} 没有通过，会单独再试一次。`,
    repeated: (p: { check: string; why: string }) => `由于${p.why}，${p.check} 将重新运行，不会因此扣分。`,
    troubles: {
      services: '本程序自身的服务（BMC、电源插排、寻呼器、时间源、备份存储）出了故障',
      engine: '引擎没有应答',
      sleep: '本机曾休眠或暂停',
      overload: '其他程序使本机过载',
      'time-port': '时间源无法监听实验主机的 UDP 1123 端口',
      'bmc-port': '虚拟 BMC 无法监听实验主机的 8443 端口',
      'pager-port': '寻呼器无法监听实验主机的 8911 端口',
      'store-port': '备份存储无法监听实验主机的 8912 端口',
      'strip-port': '电源插排无法监听实验主机的 8913 端口'
    },
    afterOtherLab: '另一个实验导致了回滚，这项故障测试在回滚之后才得以运行',
    lastFailure: (p: { why: string; step: string; printed: string }) =>
      `${p.why}。最后一次尝试中，“${p.step}”这一步没有通过：${p.printed}`,
    stepsPassed: (p: { passed: number; of: number }) => `${p.of} 步中通过了 ${p.passed} 步`,
    untested: (p: { promise: string; until: string }) => `“${p.until}”通过之后才会检验：${p.promise}`,
    running: (p: { check: string; says: string }) => `${p.check}：${p.says}`
  },
  lines: {
    one: (line: string) => `有一行“${line}”`,
    without: (line: string) => `没有“${line}”这一行`,
    none: '没有相近的行'
  },
  script: {
    unnamed: '这项检查的脚本',
    succeeds: '成功',
    fails: (said: string) => `失败，提示“${said}”`,
    failsSilently: (exitCode: string) => `失败，没有任何提示（退出码 ${exitCode}）`
  },
  absent: '还没有',
  unknown: {
    'machine-stopped': '无法查看：机器已关机',
    'machine-frozen': '无法查看：机器被冻结',
    'machine-absent': '无法查看：机器不存在',
    'time-out': '无法查看：没有及时应答',
    'no-answer': '无法查看：连接不上这台机器',
    'not-understood': '无法查看：看不懂返回的内容'
  },
  tooLarge: (p: { file: string; kilobytes: number }) =>
    `无法查看：${p.file} 超过了 ${p.kilobytes} kB 的上限，请删去其中的注释`,
  outcomes: { pass: '通过', fail: '未通过', 'not-yet': '未完成', blocked: '等待', error: '出错' },
  taskStates: {
    'not-begun': '未开始',
    'under-way': '进行中',
    'experiments-left': '通过，尚有故障测试',
    passed: '通过',
    failed: '未通过'
  },
  shell: {
    refused: (p: { node: string; page: number | undefined }) =>
      `你的命令执行失败（${p.node}${p.page === undefined ? '' : `，第 ${p.page} 页的一段代码`}）：`,
    missing: (p: { node: string; page: number | undefined; ranOn: string }) =>
      `第 ${p.page} 页的这段代码${p.ranOn ? `在 ${p.ranOn} 上执行过，但没有在 ${p.node} 上执行` : `被跳过了（${p.node}）`}：`
  },
  differences: {
    others: (p: { node: string; place: string }) => `${p.node} 与另外两台不同：${p.place}`,
    lacksFile: (p: { node: string; place: string }) => `${p.node} 缺少 ${p.place}，而另外两台都有。`,
    extraFile: (p: { node: string; place: string }) => `只有 ${p.node} 上有 ${p.place}。`,
    earlier: (p: { on: string; place: string; since: string }) =>
      `自这项检查上次通过（${p.since}）以来有改动：${p.place}${p.on}`,
    start: (p: { on: string; place: string; since: string }) =>
      `自这项检查首次运行（${p.since}）以来有改动：${p.place}${p.on}`,
    settings: (p: { on: string; place: string }) => `与正常的配置不同：${p.place}${p.on}`,
    additions: (p: { on: string; place: string }) => `${p.place} 中多了以下内容${p.on}，它可能与故障无关：`,
    places: {
      cib: 'Pacemaker 的配置',
      firewall: '防火墙规则',
      units: '开机启动的单元',
      sockets: '程序监听的端口',
      packages: '已安装的软件包',
      network: '网络接口和路由',
      grants: '数据库的账户和权限',
      broker: '消息代理的用户、权限和策略',
      identity: 'Keystone 的端点、用户和角色',
      arp: '静态 ARP 表项',
      kernel: '当前生效的内核参数',
      frozen: '被信号暂停的进程',
      cookie: 'Erlang cookie 的内容',
      authkey: 'Corosync 的密钥',
      limits: '消息代理当前生效的限制',
      timers: '正在运行的定时器'
    }
  },
  files: {
    mode: (p: { mode: string; owner: string }) => `（权限 ${p.mode}，属主 ${p.owner}）`,
    unreadable: (p: FileOfUnit) => `${p.unit} 无权读取 ${p.path}${p.on}：`,
    unwritable: (p: FileOfUnit) => `${p.unit} 无权写入 ${p.path}${p.on}：`,
    untried: (p: FileOfUnit) =>
      `${p.unit} 失败之后，${p.path} 又被修改过${p.on}。${p.resource ? `要让 Pacemaker 重新启动它，请运行：crm resource cleanup ${p.resource}` : '请重新启动该单元。'}`,
    newer: (p: FileOfUnit) => `systemd 上次启动或重新加载 ${p.unit} 之后，${p.path} 又被修改过${p.on}。`,
    ignored: (p: FileOfUnit) => `${p.path} 不会被读取${p.on}，因为文件名不符合 ${p.pattern}。`,
    misplaced: (p: FileOfUnit) =>
      `${p.path} 不会被读取${p.on}。在 Debian 上，${p.unit} 读取的是 ${p.pattern.replaceAll(' ', '、')}。`
  },
  options: {
    set: (p: { on: string; file: string }) => `${p.file}${p.on}：`,
    absent: (p: { on: string; file: string; name: string }) =>
      `没有设置 ${p.name}${p.on}。最接近的是 ${p.file} 中的这一行：`
  },
  report: {
    points: (p: { points: number; possible: number }) => `${p.points}/${p.possible}`,
    found: '实际',
    needed: '应为',
    note: '补充',
    why: '意义',
    look: '查看',
    missing: '缺少',
    before: '原来',
    details: '详细信息',
    moreLines: (count: number) => `（另有 ${count} 行）`,
    marked: (word: string) => `（请注意：${word}）`,
    reported: (on: string) => `系统的报告${on}：`,
    read: (on: string) => `检查读到的内容${on}：`,
    keepsLogging: '检查通过，但服务一直在记录错误。',
    waiting: (count: number) => `有 ${count} 项检查在等待这一项。`,
    noCause: 'Quorate 没有找到原因。',
    notYet: '你还没有做到这一步。',
    summary: (p: { points: number; possible: number; counts: readonly string[] }) =>
      `得分 ${p.points}，满分 ${p.possible}：${p.counts.join('，')}`,
    left: {
      experiments: (p: { points: number; lab: string }) =>
        `故障测试还可得 ${p.points} 分：quorate check ${p.lab} --experiments`,
      questions: (p: { points: number; lab: string }) => `答题还可得 ${p.points} 分：quorate quiz ${p.lab}`
    },
    counts: {
      pass: (n: number) => `${n} 项通过`,
      fail: (n: number) => `${n} 项未通过`,
      'not-yet': (n: number) => `${n} 项未完成`,
      blocked: (n: number) => `${n} 项等待`,
      error: (n: number) => `${n} 项无法检查`
    }
  }
} as const

export const checkErrors = {} as const
