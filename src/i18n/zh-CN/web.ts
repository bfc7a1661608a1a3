import type { Messages } from '../messages.ts'

export const web: Messages['web'] = {
  serving: (url) =>
    `班级的地址是 ${url}。按 Ctrl-C 停止服务，各课桌的屏幕内容会保留。\n学生的链接：quorate class list --out logins.csv\n你的全班列表的链接：quorate class link --room`,
  selfSigned: '证书是自签名的，浏览器会发出警告，而且只有本机能连接。正式上课请看 docs/classes.zh-CN.md。',
  room: '全班列表',
  opened: '已连接',
  closed: '已断开',
  notReloaded: (file, detail) => `${file} 有改动但无法使用，继续使用原来的内容：${detail}`,
  revoked: '已吊销；用 --renew 生成新链接',
  renewed: '旧链接已失效，用它打开的终端已关闭。',
  page: {
    keys: '按键',
    tools: '工具',
    copy: '复制',
    paste: '粘贴',
    smaller: '缩小文字',
    larger: '放大文字',
    theme: '浅色或深色',
    fullScreen: '全屏',
    files: '文件',
    help: '帮助',
    logOut: '退出登录',
    again: '立即连接',
    close: '关闭',
    screenReader: '我使用屏幕阅读器',
    aboutFiles:
      '这里列出你的提交文件和报告。要生成它们，请按 q 退出 Quorate，然后运行“quorate submit --student 你的学号 --out work.quorate”或“quorate grade --out report.html”。',
    needsScript: '这个终端需要 JavaScript。',
    advice: [
      '按 F6 可以从终端移到这些按钮上。',
      '要在 Quorate 里选择文字，请按住 Shift（Mac 上是 Option）再拖动。Ctrl-C 复制选中的文字，Ctrl-V 粘贴（Mac 上是 Cmd-V）。没有选中文字时，Ctrl-C 会中断正在运行的命令。',
      '浏览器会占用 Ctrl-W、Ctrl-T 和 Ctrl-N。请先点 Ctrl 按钮，再按字母键。在全屏模式下，Chrome 和 Edge 会把这些按键交给终端。',
      '你可以刷新或关闭这个页面，课桌会把屏幕内容保留一小时。',
      '你的链接相当于密码。不要分享给别人；在公用电脑上用完后请退出登录。'
    ]
  },
  notices: {
    connecting: '正在连接…',
    lost: '连接已断开。页面会不断重试，课桌会保留屏幕内容。',
    ended: '终端已结束，或者你的课桌已通过 ssh 打开。',
    replaced: '这个链接已在另一个窗口中打开。',
    revoked: '教师已更换或吊销了这个链接。请向教师索取新链接。',
    unreachable: '你的课桌没有应答，班级现在可能没有开放。页面会不断重试。',
    'other-key': '应答的机器没有你的课桌的 ssh 密钥，因此没有向它发送任何内容。请让教师运行：quorate class add',
    'other-password': '你的课桌拒绝了它的密码，可能是有人在课桌上改过密码。请让教师运行：quorate class password',
    'too-often': '这个链接在短时间内打开了 10 个以上的终端或下载。请等几秒钟。',
    'too-much': '有超过 4 MB 的数据等待读取，终端已关闭。',
    'no-link': '请打开教师发给你的个人链接。如果链接已失效，请索取新链接。',
    'wrong-link': '这个链接无效。请确认复制的链接是完整的；如果是完整的，请向教师索取新链接。',
    'too-many-wrong': '这个链接无效，而且从你的地址发来的错误链接太多。请向教师索取新链接。',
    'other-origin': '这个请求不是来自班级的地址。请打开教师发给你的链接。',
    absent: '没有这个页面或文件，或者文件大于 16 MB。',
    'logged-out': '你已退出登录。打开你的链接即可继续。',
    'no-clipboard': '浏览器不允许这个页面使用剪贴板。请用 Ctrl-V（Mac 上是 Cmd-V）或浏览器的菜单。',
    'press-copy': '要复制选中的文字，请按“复制”按钮。',
    spoken: '如果 Quorate 已经打开，请按 q 退出，再这样启动：quorate --screen-reader'
  }
}

export const webErrors = {
  'web-listen-form': (p) => ({
    message: `${p.listen} 不是端口，也不是带端口的地址。`,
    fix: '请写成 --listen 8440 或 --listen 0.0.0.0:443。'
  }),
  'web-url': (p) => ({
    message: `${p.url} 不是不带路径的 HTTPS 地址。`,
    fix: '请写成 --url https://lab.example.edu。班级需要单独的主机名或端口。'
  }),
  'web-needs-key': (_: object) => ({
    message: '证书和私钥必须同时提供。',
    fix: '请同时给出 --cert 文件 和 --key 文件。'
  }),
  'web-needs-certificate': (_: object) => ({
    message: '要让其他机器连接，必须使用它们的浏览器信任的证书。',
    fix: '请给出 --cert 文件 和 --key 文件；如果证书在你自己的反向代理上，请用 --behind-proxy。'
  }),
  'web-needs-url': (_: object) => ({
    message: '生成链接需要知道浏览器访问本机所用的地址。',
    fix: '请用 --url 给出，例如 --url https://lab.example.edu。'
  }),
  'web-certificate': (p) => ({
    message: `证书或私钥无法使用：${p.detail}`,
    fix: '两者都必须是你有权读取的 PEM 文件，私钥不能带口令。'
  }),
  'web-listen': (p) => ({
    message: `无法监听 ${p.address}：${p.detail}`,
    fix: '请用 --listen 换一个地址。小于 1024 的端口需要 root 权限，或者在前面放一个反向代理。'
  }),
  'web-whose-link': (_) => ({
    message: '不清楚你指的是谁的链接。',
    fix: '请指明学生，或者加上 --room。所有链接都在：quorate class list --out logins.csv'
  }),
  'web-never-served': (_) => ({
    message: '生成链接需要班级的地址，但现在还不知道。',
    fix: '请先启动 quorate class web。'
  })
} satisfies Partial<Messages['errors']>
