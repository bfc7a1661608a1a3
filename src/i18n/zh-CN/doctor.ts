import { otherWays } from './downloads.ts'
import { buildObstacle } from './engines/build-obstacles.ts'
import { hostFindings } from './engines/host.ts'
import { lxd } from './engines/lxd.ts'
import { apparmorSwitch, templateNotWorking } from './engines/self-test.ts'
import { vagrant } from './engines/vagrant.ts'
import { orInVm } from './vm.ts'

export const doctor = {
  findings: { ...lxd.findings, ...vagrant.findings, ...hostFindings }
} as const

export const doctorErrors = {
  'image-tool-missing': (p: { program: string }) => ({
    message: `没有安装构建控制节点镜像所需的程序 ${p.program}。`,
    fix: '请运行：quorate doctor --fix'
  }),
  'image-build-failed': (p: { program: string; detail: string }) => ({
    message: `控制节点镜像构建失败：${p.program} 出错（${p.detail}）。`,
    fix: `请重新运行同一条命令，已下载的软件包会保留。${otherWays}`
  }),
  'image-not-as-user': (p: { obstacle: string }) => buildObstacle(p.obstacle),
  'image-mirror-lacks': (p: { detail: string }) => ({
    message: `控制节点镜像构建失败：镜像站缺少控制节点所用 Debian 版本的部分内容（${p.detail}）。`,
    fix: '镜像站可能正在同步，请稍后重新运行同一条命令。如果仍然失败，请指定一个同时提供 /debian 和 /debian-security 的镜像站：quorate --mirror 网址'
  }),
  'image-not-signed': (p: { detail: string }) => ({
    message: `没有构建控制节点镜像，因为无法验证软件包列表上的 Debian 签名（${p.detail}）。`,
    fix: '如果当前网络有登录页面，请先登录。`quorate doctor` 会说明本机的密钥是否太旧。否则请另外指定一个镜像站：quorate --mirror 网址'
  }),
  'mirror-invalid': (p: { mirror: string }) => ({
    message: `“${p.mirror}”不是镜像站的地址，或者其中带有密码。`,
    fix: '请在 --mirror 或 QUORATE_MIRROR 中写出镜像站上 Debian 所在的目录，例如 https://mirror.example/debian。密码应写在 /etc/apt/auth.conf 中。'
  }),
  'apt-failed': (p: { command: string; detail: string }) => ({
    message: `无法确定本机的软件源：${p.command} 出错（${p.detail}）。`,
    fix: '请以 root 身份运行 `apt-get update`，解决它报告的问题，然后重新运行同一条命令。'
  }),
  'image-no-space': (p: { folder: string; needed: number }) => ({
    message: `${p.folder} 的剩余空间不足以构建控制节点镜像：需要 ${p.needed} MiB。`,
    fix: '请在该处腾出空间，或用 QUORATE_HOME 指定另一块磁盘上的目录，然后重新运行同一条命令。'
  }),
  'name-taken': (p: { name: string }) => ({
    message: `引擎中已经有一个名为 ${p.name} 的对象，但它不是 Quorate 创建的。`,
    fix: '没有做任何改动。请在引擎中将它改名或删除，然后重新运行同一条命令。'
  }),
  'apparmor-switch': apparmorSwitch,
  'template-not-working': templateNotWorking,
  'template-not-settled': (p: { detail: string }) => ({
    message: `控制节点模板无法读取软件包仓库：${p.detail}`,
    fix: '请重新运行同一条命令，模板会重新制作。'
  }),
  'platform-unsupported': (p: { platform: string }) => ({
    message: `容器需要 64 位 Intel、AMD 或 ARM 处理器上的 Linux；本机是 ${p.platform}。`,
    fix: '请使用一台 Linux 机器，或在本机上使用 Linux 虚拟机。'
  }),
  'machine-unfit': (p: { reasons: string; fixes: readonly string[] }) => ({
    message: `没有安装任何东西。${p.reasons}`,
    fix: `${p.fixes.map((fix) => fix.replace(/。?$/, '。')).join('')}没有控制节点也可以阅读讲义和做题：quorate learn`
  }),
  'engine-group': (p: { group: string }) => ({
    message: `引擎正在运行，但只有 ${p.group} 组的成员可以使用它，当前用户不在该组中。`,
    fix: '请运行 quorate doctor --fix，它会把你加入该组。然后再运行一次。'
  }),
  'root-needed': (p: { command: string }) => ({
    message: '准备工作中需要 root 权限的部分没有完成。',
    fix: `请重试，或者请管理员以 root 身份运行一次：${p.command}`
  }),
  'user-not-admitted': (p: { user: string; group: string; detail: string }) => ({
    message: `无法把用户 ${p.user} 加入 ${p.group} 组：${p.detail}`,
    fix: `请检查用户名。如果用户由目录服务管理，需要由它的管理员把该用户加入 ${p.group} 组。`
  }),
  'user-without-fix': (_: object) => ({
    message: '--user 会改动本机，所以要和 --fix 一起使用。',
    fix: '请以 root 身份运行：quorate doctor --fix --user 用户名'
  }),
  'no-package-manager': (p: { packages: string }) => ({
    message: `本机没有 apt-get，Quorate 不知道如何在这里安装缺少的软件：${p.packages}。`,
    fix: orInVm('请用你的发行版自己的方式安装这些 Debian 软件包所提供的程序，然后重新运行同一条命令。')
  }),
  'packages-not-installed': (p: { packages: string; detail: string }) => ({
    message: `apt-get 无法安装 ${p.packages}：${p.detail}`,
    fix: `${otherWays}如果是其他错误，请以 root 身份运行：apt-get install ${p.packages}，解决它提示的问题，然后重新运行同一条命令。`
  }),
  'daemon-not-starting': (p: { name: string; folder: string }) => ({
    message: `引擎 ${p.name} 已启动，但没有及时应答。`,
    fix: `原因见 ${p.folder} 中的日志。解决后请运行：quorate doctor --fix`
  })
} as const
