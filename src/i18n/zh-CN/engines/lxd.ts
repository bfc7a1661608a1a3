import { orInVm } from '../vm.ts'
import { buildObstacle } from './build-obstacles.ts'
import { disk, finding } from './finding.ts'
import { switchedOnLater } from './self-test.ts'

const switchedOff = ({ detail }: { detail: string }): { message: string } => ({
  message: `本机不允许容器使用 systemd 沙箱的部分功能，因此控制节点中的服务不使用这些选项：${detail}。`
})

export const lxd = {
  setup: {
    machines: '容器',
    start: '启动引擎，并在其中创建 Quorate 专用的项目和存储池。',
    image: (p: { download: string; disk: string; from: string | undefined }) =>
      `构建控制节点的镜像，需要一到三分钟：从${!p.from ? '本机使用的 Debian 镜像站（没有配置时为公共镜像站）' : ` ${p.from} `}下载 ${p.download}，占用磁盘 ${p.disk}。`
  },
  findings: {
    'lxd.platform': finding(
      ({ detail }) => ({ message: `本机可以运行容器（${detail}）。` }),
      ({ detail }) => ({
        message: `容器需要 64 位 Intel、AMD 或 ARM 处理器上的 Linux；本机是 ${detail}。`,
        fix: '在 Windows 和 macOS 上请去掉 --engine，Quorate 会创建一台 Linux 虚拟机。也可以使用：quorate --engine vagrant'
      })
    ),
    'lxd.rights': finding(
      () => ({ message: 'root 可以在这里创建容器。' }),
      () => ({
        message: 'Quorate 正运行在容器或沙箱中，这里连 root 也无权创建命名空间和网络，而控制节点两者都需要。',
        fix: '请直接在计算机上或在虚拟机中运行 Quorate。只有特权容器（docker run --privileged）才可以，但那样它在外层计算机上就拥有 root 的全部权力。'
      })
    ),
    'desk.gate': finding(
      () => ({ message: '这是班级的一张课桌，可以连到它的控制节点。' }),
      ({ detail }) => ({
        message: `这张课桌连不上它的控制节点（${detail}）。`,
        fix: '只有教师能解决。请举手：quorate ask'
      })
    ),
    'lxd.packages': finding(
      () => ({ message: '引擎需要的程序都已安装。' }),
      ({ detail }) => ({
        message: `缺少引擎需要的程序，它们在这些软件包中：${detail}`,
        fix: '请运行：quorate doctor --fix'
      })
    ),
    'lxd.daemon': finding(
      ({ detail }) => ({ message: `引擎正在运行：${detail}。` }),
      ({ detail }) => ({
        message: `引擎 ${detail} 没有运行。`,
        fix: '请运行：quorate doctor --fix'
      })
    ),
    'lxd.permission': finding(
      () => ({ message: '当前用户可以使用引擎。' }),
      ({ detail }) => ({
        message: `引擎正在运行，但只有 ${detail} 组的成员可以使用它，当前用户不在该组中。`,
        fix: '请运行 quorate doctor --fix，它会把你加入该组。请注意：该组成员在本机上的权限实际上等同于 root。'
      })
    ),
    'lxd.project': finding(
      () => ({ message: '引擎中已有 Quorate 专用的项目。' }),
      () => ({
        message: '引擎中还没有 Quorate 专用的项目。',
        fix: '无需处理：`quorate up` 会创建它；也可以运行：quorate doctor --fix'
      })
    ),
    'lxd.pool': finding(
      ({ detail }) => ({ message: `控制节点的存储池已就绪（${detail}）。` }),
      () => ({
        message: '还没有供控制节点使用的存储池。',
        fix: '无需处理：`quorate up` 会创建它；也可以运行：quorate doctor --fix'
      })
    ),
    'lxd.pool-size': finding(
      () => ({ message: '存储池已达到磁盘允许的大小。' }),
      ({ detail }) => ({
        message: `存储池可以扩大到 ${detail}，以容纳更多学生。`,
        fix: '其中的内容会保留，控制节点也会继续运行。请运行：quorate doctor --fix'
      })
    ),
    'lxd.lxcfs': finding(
      () => ({ message: '控制节点看到的是自己的内存和处理器。' }),
      () => ({
        message: 'lxcfs 没有运行：控制节点看到的是本机的内存和处理器，而不是分配给自己的。',
        fix: '请运行：quorate doctor --fix。已经在运行的控制节点重新启动后生效。'
      })
    ),
    'lxd.watchers': finding(
      ({ detail }) => ({ message: `允许的 inotify 实例数（${detail}）足够控制节点使用。` }),
      ({ detail }) => ({
        message: `系统只允许 ${detail} 个 inotify 实例，而所有实验环境的控制节点共用这一限额：再创建一个实验环境，控制节点启动后会没有地址。`,
        fix: '请运行：quorate doctor --fix。它会调高 fs.inotify.max_user_instances，立即生效，重启后依然有效。'
      })
    ),
    'lxd.keys': finding(
      ({ detail }) => ({ message: `内核的密钥配额（${detail}）足够控制节点使用。` }),
      ({ detail }) => ({
        message: `内核的密钥配额（${detail}）太低，而所有实验环境的控制节点共用这一配额：控制节点启动时，/tmp 等挂载可能失败。`,
        fix: '请运行：quorate doctor --fix。它会调高 kernel.keys.maxkeys 或 maxbytes，立即生效，重启后依然有效。'
      })
    ),
    'lxd.buffers': finding(
      ({ detail }) => ({ message: `内核的套接字缓冲区上限（${detail}）足够 Corosync 使用。` }),
      ({ detail }) => ({
        message: `内核的套接字缓冲区上限（${detail}）太低：控制节点上的 Corosync 无法启动。`,
        fix: '请运行：quorate doctor --fix。它会调高 net.core.rmem_max 和 wmem_max，立即生效，重启后依然有效。'
      })
    ),
    'lxd.outer-limits': finding(
      () => ({ message: '内核的各项上限足够控制节点使用。' }),
      ({ detail }) => ({
        message: '内核的某些上限对 Corosync 或控制节点来说太低，而当前容器无权调高它们。',
        fix: `请在运行该容器的计算机上以 root 身份运行：${detail}`
      })
    ),
    'lxd.image-tools': finding(
      () => ({ message: '构建控制节点镜像的程序都已安装。' }),
      ({ detail }) => ({
        message: `缺少构建控制节点镜像的程序，它们在这些软件包中：${detail}`,
        fix: '请运行：quorate doctor --fix'
      })
    ),
    'lxd.keyring': finding(
      ({ detail }) => ({ message: `本系统有验证 Debian ${detail} 所需的密钥。` }),
      ({ detail }) => ({
        message: `本系统的软件包 debian-archive-keyring 太旧，无法验证构建控制节点所用的 Debian ${detail}。`,
        fix: orInVm('请安装系统更新。Ubuntu 从 24.04 起、Linux Mint 从 22 起才带有这些密钥。')
      })
    ),
    'lxd.builder': finding(
      () => ({ message: '当前用户可以构建控制节点镜像。' }),
      ({ detail }) => buildObstacle(detail)
    ),
    'lxd.mirror': {
      ok: ({ detail }: { detail: string }) => ({
        message: `控制节点镜像的软件包来自 Debian 镜像站 ${detail}。`
      }),
      warn: (_: { detail: string }) => ({
        message: '本机没有配置 Debian 镜像站：控制节点镜像的软件包将从 Debian 的公共镜像站下载。',
        fix: '如果能访问它，就不必处理。否则请指定一个镜像站：quorate --mirror 网址'
      }),
      error: (_: { detail: string }) => ({
        message: 'apt 无法给出本机的软件源，而控制节点镜像要用它们来构建。',
        fix: '请以 root 身份运行 `apt-get update`，并解决它报告的问题。'
      })
    },
    'lxd.image': finding(
      () => ({ message: '控制节点的镜像和模板已就绪。' }),
      () => ({
        message: '还没有与这个版本的 Quorate 对应的控制节点镜像。',
        fix: '无需处理：已有的控制节点用不到它；新建实验环境时，`quorate up` 会构建它，需要联网，用时一到三分钟。'
      })
    ),
    'lxd.self-test': finding(
      () => ({ message: '模板已通过自检：日志、网络、带沙箱的单元和包过滤都能正常工作。' }),
      ({ detail }) => ({
        message: `模板没有通过上一次自检：${detail}`,
        fix: '`quorate up` 会重新自检，并说明该怎么做。'
      })
    ),
    'lxd.units': finding(
      () => ({ message: '模板中没有失败的单元。' }),
      ({ detail }) => ({
        message: `模板可以使用，但其中有单元在本机上启动失败：${detail}`,
        fix: '只要实验正常就无需处理。如果某个实验不正常，请在报告问题时附上这条命令的输出：quorate doctor --report'
      })
    ),
    'lxd.sandbox': finding(switchedOff, (p) => ({
      ...switchedOff(p),
      fix: '无需处理：没有这些选项，实验也能正常进行。'
    })),
    'lxd.apparmor': finding(
      () => ({ message: '模板适合本机的 AppArmor 设置。' }),
      () => switchedOnLater
    ),
    'lxd.disk': disk('8 GiB'),
    'lxd.memory': finding(
      ({ detail }) => ({ message: `可用内存 ${detail}。` }),
      ({ detail }) => ({
        message: `可用内存只有 ${detail}；三个控制节点运行课程中的全部服务需要 2 到 3 GiB。`,
        fix: '请关闭其他程序。内存不足 4 GB 的计算机太小：请换一台更大的，或者请教师在班级中给你一个座位。'
      })
    )
  }
} as const
