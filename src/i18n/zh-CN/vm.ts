type Kind = 'lima' | 'wsl'

const names = { lima: 'Lima', wsl: 'WSL' } as const

export const orInVm = (fix: string): string =>
  `${fix.replace(/。$/, '')}。也可以让 Quorate 在一台 Debian 13 虚拟机中运行：QUORATE_VM=lima quorate up`

export const vm = {
  plan: (kind: Kind) => `控制节点需要 Linux，所以 Quorate 在本机的一台虚拟机中运行。它将：
  1 用 ${names[kind]} 创建名为 quorate 的虚拟机：系统是 Debian 13，由 ${names[kind]} 下载。
  2 在其中安装 Node、Quorate 和引擎 Incus。
  3 构建控制节点的镜像，并在这台虚拟机中以容器的形式启动三个控制节点。
约需下载 1 GB，最多占用 12 GB 磁盘和 6 GB 内存。每条命令在执行之前都会显示出来。`,
  question: '现在开始吗？',
  declined: '没有做任何改动。没有控制节点也可以阅读讲义：quorate labs。改用三台独立的虚拟机：quorate --engine vagrant',
  absent: (p: { kind: Kind; version: string }) => ({
    message: `已安装 ${names[p.kind]} ${p.version}。还没有创建运行控制节点的虚拟机。`,
    fix: '请运行：quorate up'
  }),
  removeQuestion: '删除虚拟机，连同控制节点、它们的快照和故障演习的记录？你的进度会先复制出来。',
  done: {
    stopped: '虚拟机已停止。要继续：quorate up',
    absent: '虚拟机已删除。你的进度已保留，会带入下一台虚拟机。'
  }
} as const

export const vmErrors = {
  'vm-manager-missing': (p: { kind: Kind; leastVersion: string; version: string | undefined }) => ({
    message: `控制节点运行在一台 Linux 虚拟机中，这需要 ${names[p.kind]} ${p.leastVersion} 或更新的版本。${p.version ? `本机的版本是 ${p.version}` : '本机没有安装'}。`,
    fix: `${
      p.kind === 'lima'
        ? '请运行：brew install lima（或参见 https://lima-vm.io）。'
        : `请以管理员身份在 PowerShell 中运行：${p.version ? 'wsl --update' : 'wsl --install --no-distribution'}。如有提示，请重启 Windows。`
    }然后再运行一次。如果你装有 Vagrant：quorate --engine vagrant`
  }),
  'vm-call-failed': (p: { call: string }) => ({
    message: `这条命令失败了，原因见它在上方的输出：${p.call}`,
    fix: '请检查网络和磁盘空间，然后再运行一次：会从中断处继续。你也可以手动执行这条命令。'
  }),
  'vm-not-made': (_: object) => ({
    message: '创建虚拟机的命令正常结束了，但虚拟机并不存在。',
    fix: '如果 WSL 在上方要求重启，请重启 Windows。然后再运行一次。'
  }),
  'vm-progress-kept': (p: { call: string }) => ({
    message: '无法从虚拟机中复制出你的进度，所以没有删除虚拟机。',
    fix: `请再运行一次。如果要连同进度一起删除：${p.call}`
  }),
  'vm-absent': (_: object) => ({ message: '还没有虚拟机。', fix: '请运行：quorate up' }),
  'vm-on-linux': (_: object) => ({
    message: '在 Linux 上，Quorate 不使用单独的虚拟机。',
    fix: '停止控制节点：quorate down。删除它们：quorate destroy'
  })
} as const
