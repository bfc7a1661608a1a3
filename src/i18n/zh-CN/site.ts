export const site = {
  language: '简体中文',
  forInstructor: '教师版',
  about: '这些网页供阅读之用。实验要在 Quorate 里做，那里有你自己的取值、检查和提示。',
  aboutInstructor: '这个版本带有答案和解答，请不要发给学生。每个实验的第一页供你备课使用。',
  contents: '目录',
  skip: '跳到正文',
  prev: '← 上一页',
  next: '下一页 →',
  part: (number: number, count: number) => `第 ${number} 节，共 ${count} 节`,
  glossary: '术语表',
  copy: '复制',
  copied: '已复制',
  showOutcome: (number: number) => `显示预测 ${number} 的结果`,
  notes: {
    samples: (lab: string) => `带点状下划线的取值只是示例。在 Quorate 中打开实验 \`${lab}\`，就能看到你自己的取值。`,
    gaps: '每个 ____ 都需要你自己填写。',
    answers: '代码里绿色底纹的部分需要学生自己填写。',
    keys: '讲义提到的按键和窗格属于 Quorate 的终端界面，不适用于这些网页。'
  },
  search: {
    title: '搜索',
    ask: '请在顶部的输入框里输入一个词，例如某个选项的名称。',
    found: (count: number, shown: number): string =>
      count === 0
        ? '没有找到结果，请减少关键词再试。'
        : `共 ${count} 条结果${shown < count ? `，下面是最相关的 ${shown} 条` : ''}。`,
    needsScripts: '搜索需要 JavaScript。没有 JavaScript 时，可以通过目录打开每一页。'
  },
  scene: {
    back: '← 上一步',
    on: '下一步 →',
    needsScripts: '要操作这个模型，请启用 JavaScript，或者在 Quorate 的终端界面中打开本实验。'
  },
  lesson: '讲义',
  pages: {
    overview: '概览',
    introduction: '引言',
    questions: '题目',
    sheet: '挑战的任务单',
    solutions: '解答',
    mistakes: '全部错误示例'
  },
  pageOfLab: (p: { lab: string; page: string }) => `${p.lab} · ${p.page}`,
  points: (points: number) => `${points} 分`,
  needs: (labs: string) => `依赖 ${labs}`,
  size: (p: { pages: number; tasks: number }) => `${p.tasks} 项任务，共 ${p.pages} 节`,
  goals: '学习目标',
  stops: {
    title: '在哪里暂停',
    marked: '一次课可以在这一节之后结束：',
    middle: '讲义没有标出暂停的位置。做完这一节时，篇幅大约过半：',
    none: '本实验适合一次做完。'
  },
  predictions: '预测：在运行命令之前向全班提问',
  noPredictions: '本讲义没有预测。',
  howMade: (nodes: string) => `在 ${nodes} 上制造这个错误的脚本`,
  usualMistakes: '常见错误',
  aboutMistakes: '每一条先列出失败的检查，再给出原因。它们由课程作者编写，并非来自真实的班级。',
  aboutQuestions: '只有在 Quorate 里作答才计分；在那里，每个人的选项顺序都不同。',
  question: (p: { number: number; points: number }) => `第 ${p.number} 题（${p.points} 分）`,
  right: '✔ 正确。',
  wrong: '错误。',
  answer: (p: { answer: string; tolerance: number }) =>
    `**✔ 答案：** ${p.answer}${p.tolerance > 0 ? ` ± ${p.tolerance}` : ''}。`,
  wrongAnswer: (answer: string) => `错误答案：${answer}。`,
  hints: '提示',
  script: '参考解答',
  aboutScripts: '每个脚本都以 root 身份在三个控制节点上运行。',
  written: (p: { pages: number; index: string }) => `已写出 ${p.pages} 个网页。请用浏览器打开 ${p.index}。`,
  leftOut: (labs: string) => `这些实验只在考试中出现，所以没有写出：${labs}`,
  keepPrivate: '这个版本带有全部答案和解答，请不要公开它的目录。',
  slips: {
    title: '登录信息',
    about: '请打印本页，并沿虚线裁开。只把每名学生自己的那一张发给本人。',
    terminal: '在终端里',
    password: '密码',
    hostKey: '服务器的密钥',
    browser: '在浏览器里',
    note: '首次登录时，ssh 会显示一个密钥；与这里的相同，才回答 yes。请不要把这张登录条给别人看。',
    written: (file: string) => `已写入 ${file}，其中有密码。请用浏览器打印，再裁成登录条。`
  }
} as const

export const siteErrors = {
  'site-call': (_: object) => ({
    message: '写出整门课程需要同时使用 --all 和 --html，并且不能指定实验。',
    fix: '请运行：quorate read --all --html 目录。加上 --answers 可以得到教师版。'
  }),
  'site-on-desk': (_: object) => ({
    message: '班级的课桌不能写出整门课程。',
    fix: '请向教师索取这些网页。要写出一份讲义，请运行：quorate read 实验 --html 文件'
  }),
  'site-in-exam': (p: { exam: string }) => ({
    message: `考试 ${p.exam} 期间不能写出这些网页，因为它们对考试有帮助。`,
    fix: '请在考试之后再写。要查看考试何时结束，请运行：quorate labs'
  }),
  'site-other-edition': (p: { folder: string }) => ({
    message: `${p.folder} 里是课程的另一个版本。答案不能和给学生的网页放在一起，所以没有写入任何内容。`,
    fix: '请指定另一个目录。'
  }),
  'site-would-replace': (p: { file: string }) => ({
    message: `${p.file} 已经存在，而且不是课程的网页。没有写入任何内容。`,
    fix: '请指定另一个目录，或者把这个文件移走。'
  })
} as const
