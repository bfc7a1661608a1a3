import { disk, finding } from './finding.ts'

const boxWays =
  '如果教师提供了课程或 box，请使用它：quorate course use 目录，或 quorate up --box 文件或网址。否则请去掉 --engine：Quorate 会使用容器，既不需要 Vagrant，也不需要 box。容器在 Windows 上运行于 WSL，在 Mac 上运行于 Lima。教师可以在 Debian 或 Ubuntu 上制作适用于 Intel 和 AMD 处理器的 box：quorate box build --provider virtualbox'

const allowRange =
  '请在 /etc/vbox/networks.conf 中加入一行 `* 10.0.0.0/8 192.168.56.0/21`，然后重试。第二段是 VirtualBox 的默认范围，其他项目可能在用；一旦有了这个文件，默认范围就不再自动生效。'

const encoding = (p: { detail: string }): { message: string; fix: string } => ({
  message: `Vagrant 无法处理路径中的非 ASCII 字符，例如 Windows 的中文用户名：${p.detail}`,
  fix: '请运行 setx VAGRANT_HOME C:\\vagrant-home 和 setx QUORATE_HOME C:\\quorate。要保留进度，请把 %LOCALAPPDATA%\\quorate\\Data 中的文件移到那里。再在 VirtualBox 的全局设定中，把虚拟机的默认位置也改成这样的目录。然后打开新的终端，再运行一次。'
})

const tooOld = (_: object): { message: string; fix: string } => ({
  message: '本机已安装 VirtualBox，但 Vagrant 太旧，不支持这个版本的 VirtualBox。',
  fix: '请安装 HashiCorp 提供的最新版 Vagrant（https://www.vagrantup.com）。VirtualBox 7.2 需要 Vagrant 2.4.9 或以上；Debian 自带的 Vagrant 最高只支持 VirtualBox 7.0。也可以去掉 --engine：容器不需要 Vagrant。'
})

const noModule = (_: object): { message: string; fix: string } => ({
  message: '本机已安装 VirtualBox，但它的内核模块 vboxdrv 没有加载，因此无法启动虚拟机。',
  fix: '请运行：sudo modprobe vboxdrv。如果没有这个模块，请先安装当前内核的头文件，再安装软件包 virtualbox-dkms；使用 Oracle 的安装包时，改为运行 sudo /sbin/vboxconfig。开启了安全启动（Secure Boot）时，模块必须经过签名。也可以去掉 --engine：容器不需要 VirtualBox。'
})

const otherProcessor = (_: object): { message: string; fix: string } => ({
  message:
    '控制节点的 box 是为另一种处理器制作的。Intel 和 AMD 处理器需要 amd64 的 box；Apple 芯片和其他 ARM 处理器需要 arm64 的 box。',
  fix: '如果 quorate up 已经开始创建控制节点，请先运行 quorate destroy。然后运行不带 --engine 和 --box 的 quorate up：Quorate 会使用容器，容器不需要 box。也可以向教师索取适用于你的处理器的 box。'
})

export const vagrant = {
  setup: {
    machines: '虚拟机',
    start: '启动运行虚拟机的 libvirt。',
    image: (p: { download: string; disk: string; from: string | undefined }) =>
      `用 Debian 的软件包制作虚拟机的 box，需要几分钟：约需下载 ${p.download}，占用磁盘 ${p.disk}。`
  },
  findings: {
    'vagrant.program': finding(
      ({ detail }) => ({ message: `Vagrant 可用：${detail}。` }),
      ({ detail }) => ({
        message: detail === '' ? '没有安装 Vagrant。' : `Vagrant 无法工作：${detail}`,
        fix: '在 Debian 上运行：quorate doctor --engine vagrant --fix。在其他系统（包括 Ubuntu）上，请安装 HashiCorp 提供的版本。插件损坏时运行：vagrant plugin repair'
      })
    ),
    'vagrant.encoding': finding(() => ({ message: 'Vagrant 可以读取它的目录。' }), encoding),
    'vagrant.packages': finding(
      () => ({ message: '虚拟机需要的程序都已安装。' }),
      ({ detail }) => ({
        message: `缺少虚拟机需要的程序，它们在这些软件包中：${detail}`,
        fix: '请运行：quorate doctor --engine vagrant --fix'
      })
    ),
    'vagrant.provider': finding(
      ({ detail }) => ({ message: `Vagrant 用 ${detail} 运行虚拟机。` }),
      () => ({
        message: 'Vagrant 在本机没有可用的虚拟化软件，无法运行三台带有实验网络的虚拟机。',
        fix: '请安装 libvirt（运行：quorate doctor --engine vagrant --fix）或 VirtualBox。如果设置过 VAGRANT_DEFAULT_PROVIDER，请检查它的值。'
      })
    ),
    'vagrant.too-old': finding(() => ({ message: 'Vagrant 支持这个版本的 VirtualBox。' }), tooOld),
    'vagrant.module': finding(() => ({ message: 'VirtualBox 的内核模块已加载。' }), noModule),
    'vagrant.plugin': finding(
      () => ({ message: 'Vagrant 已装有 libvirt 插件。' }),
      () => ({
        message: '本机的 Vagrant 来自官方安装包，尚未安装 libvirt 插件；发行版的插件不能用于它。',
        fix: '请安装软件包 build-essential 和 libvirt-dev，然后不带 sudo 运行：vagrant plugin install vagrant-libvirt'
      })
    ),
    'vagrant.ssh': finding(
      () => ({ message: '本机有 ssh 客户端。' }),
      () => ({
        message: '本机没有 ssh 客户端，而 Quorate 通过它操作虚拟机。',
        fix: '请安装 OpenSSH；在 Windows 上：设置 → 可选功能 → OpenSSH 客户端。'
      })
    ),
    'vagrant.libvirt': finding(
      ({ detail }) => ({ message: `libvirt 正常应答：${detail}。` }),
      ({ detail }) => ({
        message: `libvirt 没有应答：${detail}`,
        fix: '请运行：quorate doctor --engine vagrant --fix，它会启动 libvirt，并把你加入 libvirt 组。'
      })
    ),
    'vagrant.hardware': finding(
      () => ({ message: '处理器可以直接运行虚拟机（KVM）。' }),
      () => ({
        message: '处理器在这里不能直接运行虚拟机（KVM 不可用）：只能靠软件模拟，大约慢十倍。',
        fix: '请在固件设置中打开虚拟化（VT-x、AMD-V 或 SVM）；也可以耐心使用：各项时限会随之放宽。'
      })
    ),
    'vagrant.box-tools': finding(
      () => ({ message: '制作 box 所需的程序都已安装。' }),
      ({ detail }) => ({
        message: `缺少在本机制作 box 所需的程序，它们来自这些软件包：${detail}`,
        fix: '只有新建实验环境时才用得到。请运行：quorate doctor --engine vagrant --fix'
      })
    ),
    'vagrant.box': finding(
      ({ detail }) => ({ message: `控制节点的 box：${detail}。` }),
      ({ detail }) => ({
        message: `Vagrant 中还没有用于新控制节点的 box（${detail}）。`,
        fix: '已有的控制节点用不到它；新建实验环境时，quorate up 会制作它。'
      })
    ),
    'vagrant.box-source': finding(
      () => ({ message: '本机可以制作 box。' }),
      ({ detail }) => ({
        message: `新建实验环境需要一个用于 ${detail} 的 box，而本机无法制作。`,
        fix: boxWays
      })
    ),
    'vagrant.box-processor': finding(() => ({ message: '这个 box 适用于本机的处理器。' }), otherProcessor),
    'vagrant.range': finding(
      () => ({ message: 'VirtualBox 允许使用实验环境的地址。' }),
      () => ({ message: 'VirtualBox 不允许使用实验环境的地址。', fix: allowRange })
    ),
    'vagrant.disk': disk('40 GiB'),
    'vagrant.memory': finding(
      ({ detail }) => ({ message: `可用内存：${detail}。` }),
      ({ detail }) => ({
        message: `可用内存只有 ${detail}；三台虚拟机最多占用 4.5 GiB。`,
        fix: '请关闭其他程序。也可以去掉 --engine：容器需要的内存更少。'
      })
    )
  },
  errors: {
    'vagrant-missing': (_: object) => ({
      message: '本机没有安装 Vagrant。',
      fix: '请安装它（https://www.vagrantup.com，或发行版的 vagrant 软件包），然后运行：quorate doctor --engine vagrant'
    }),
    'vagrant-plugin': (p: { detail: string }) => ({
      message: `Vagrant 的一个插件有问题，导致它无法工作：${p.detail}`,
      fix: '请运行：vagrant plugin repair。如果无效：vagrant plugin expunge --reinstall'
    }),
    'vagrant-no-provider': (p: { detail: string }) => ({
      message: `Vagrant 在本机找不到可用的虚拟机提供者（provider）：${p.detail}`,
      fix: '请安装 libvirt（运行：quorate doctor --engine vagrant --fix）或 VirtualBox；如果设置过 VAGRANT_DEFAULT_PROVIDER，请检查它的值。'
    }),
    'vagrant-virtualisation': (p: { detail: string }) => ({
      message: `处理器不能运行虚拟机：${p.detail}`,
      fix: '请在本机的固件设置中打开虚拟化（VT-x、AMD-V 或 SVM）。在 Windows 上，它可能被 Hyper-V 独占。'
    }),
    'vagrant-kvm-loaded': (p: { detail: string }) => ({
      message: `Linux 的 KVM 占用着处理器的虚拟化功能，VirtualBox 无法使用：${p.detail}`,
      fix: '请停止其他虚拟机，然后运行：sudo modprobe -r kvm_intel kvm_amd。这在下次开机之前有效；较新的 VirtualBox 不需要这一步。也可以改用 libvirt，或去掉 --engine。'
    }),
    'vagrant-encoding': encoding,
    'vagrant-too-old': tooOld,
    'vagrant-module': noModule,
    'box-processor': otherProcessor,
    'vagrant-range': (p: { detail: string }) => ({
      message: `VirtualBox 不允许使用实验环境的地址：${p.detail}`,
      fix: allowRange
    }),
    'vagrant-box': (p: { detail: string }) => ({
      message: `无法使用控制节点的 box：${p.detail}`,
      fix: boxWays
    }),
    'box-needed': (p: { provider: string; release: number }) => ({
      message: `新建实验环境需要一个装有 Debian ${p.release}、用于 ${p.provider} 的 box，而本机无法制作。`,
      fix: boxWays
    }),
    'box-not-as-user': (p: { provider: string; release: number }) => ({
      message: '在本机只有 root 能制作 box，因为普通用户无权创建所需的命名空间。',
      fix: `请以 root 身份运行：quorate box build --provider ${p.provider} --release ${p.release} --out /var/tmp/quorate.box。然后以你自己的身份运行：quorate up --release ${p.release} --box /var/tmp/quorate.box`
    }),
    'vagrant-other-machine': (p: { node: string }) => ({
      message: `在 Vagrant 认为是 ${p.node} 的地址上，应答的是另一台机器。没有在它上面运行任何命令。`,
      fix: `请重新启动虚拟机：先 quorate down，再 quorate up。如果你改过 ${p.node} 的硬件地址，请恢复一个快照。`
    }),
    'box-not-added': (p: { source: string; detail: string }) => ({
      message: `Vagrant 无法使用 box ${p.source}：${p.detail}`,
      fix: '请检查文件、网址或名称，并确认这个 box 适用于你的提供者和处理器。服务器必须以 application/json 类型发送 metadata.json。HashiCorp 已宣布关闭公共 box 目录，所以使用名称时要用 VAGRANT_SERVER_URL 指定目录。教师可以这样制作文件：quorate box build --provider virtualbox'
    }),
    'vagrant-locked': (p: { detail: string }) => ({
      message: `另一个 Vagrant 正在操作实验环境中的这台机器：${p.detail}`,
      fix: '请等它结束，然后重试。'
    }),
    'vagrant-version': (p: { detail: string }) => ({
      message: `Vagrant 或其提供者的版本不适用：${p.detail}`,
      fix: '请安装较新的 Vagrant（2.3 或以上；VirtualBox 7.2 需要 2.4.9 或以上）和它支持的提供者。'
    }),
    'vagrant-name-taken': (p: { detail: string }) => ({
      message: `本机已有别的东西占用了实验环境的名称或地址：${p.detail}`,
      fix: '没有对它做任何改动。请先删除它，或换用别的地址重建实验环境：quorate destroy，然后 quorate up --prefix 10.N'
    }),
    'vagrant-disk-full': (p: { detail: string }) => ({
      message: `磁盘已满：${p.detail}`,
      fix: '请在虚拟机所在的磁盘上腾出空间（libvirt 在 /var/lib/libvirt/images），然后重试：会从中断处继续。'
    }),
    'vagrant-libvirt-down': (p: { detail: string }) => ({
      message: `libvirt 没有应答：${p.detail}`,
      fix: '请运行：quorate doctor --engine vagrant --fix'
    }),
    'vagrant-failed': (p: { detail: string }) => ({
      message: `Vagrant 执行失败：${p.detail}`,
      fix: '请重试一次：会从中断处继续。如果仍然失败：quorate doctor --engine vagrant'
    }),
    'vagrant-provider': (p: { provider: string; known: string }) => ({
      message: `Vagrant 会用 ${p.provider} 创建虚拟机，而它无法为虚拟机提供实验所需的网络。`,
      fix: `请安装下列之一，并用 VAGRANT_DEFAULT_PROVIDER 指定它：${p.known}`
    }),
    'vagrant-memory': (p: { size: string; needed: string; has: string }) => ({
      message: `三台 ${p.size} 配置的虚拟机共需 ${p.needed} 内存，而本机只有 ${p.has}。`,
      fix: '请改用小配置：quorate destroy，然后 quorate --engine vagrant up。容器占用最少：去掉 --engine 即可。'
    }),
    'vagrant-setup': (p: { detail: string }) => ({
      message: `新建的虚拟机没能配置成控制节点：${p.detail}`,
      fix: 'box 的 Debian 版本必须与实验环境相同，而且第一台虚拟机要联网下载实验所需的软件包。请检查这两点，然后重试。它可以使用镜像站（quorate --mirror 网址）和 http_proxy 中的代理，但代理不能是回环地址。用 quorate box build 制作的 box 不需要网络。'
    }),
    'vagrant-links': (_: object) => ({
      message: '在 Vagrant 的这个提供者上，无法从外部切断运行中虚拟机的网络。',
      fix: '请改用 libvirt 或 VirtualBox。'
    }),
    'box-of-built-in': (_: object) => ({
      message: '正在使用的是内置课程。Quorate 更新时会替换它，所以 box 要写入你自己的课程。',
      fix: '请用 --course 目录 或 quorate course use 目录 指定你的课程。一门课程只需要一个文件，见 docs/teaching.zh-CN.md。'
    }),
    'box-url': (p: { url: string }) => ({
      message: `“${p.url}”不是可供学生下载 box 的网址。`,
      fix: '请把文件放到网站上，并在 --url 后面写出它的网址。网址要以 https:// 或 http:// 开头，不能有空格。'
    }),
    'box-file': (p: { file: string; detail: string }) => ({
      message: `${p.file} 不是 Quorate 能用的 box（${p.detail}）。`,
      fix: '请指定一个完整的 box：它是 tar 归档，其中的 metadata.json 适用于 VirtualBox、libvirt、VMware 或 Parallels。这条命令可以制作这样的文件：quorate box build --provider virtualbox'
    }),
    'box-not-listed': (p: { file: string; entry: string }) => ({
      message: `由于 ${p.file} 的格式，无法把 box 写入其中。没有做任何改动。`,
      fix: `请手动把这个条目写入列表 boxes：${p.entry}`
    }),
    'box-unsupported': (p: { platform: string }) => ({
      message: `box 只能在 64 位 Intel 或 AMD 处理器的 Debian 或 Ubuntu 上制作；本机是 ${p.platform}。`,
      fix: '请在这样的机器上制作，再在本机使用得到的文件：quorate up --box 文件'
    }),
    'box-tools-missing': (p: { packages: string }) => ({
      message: `缺少制作 box 所需的程序，它们来自这些软件包：${p.packages}。`,
      fix: `请运行：quorate doctor --engine vagrant --fix。或以 root 身份运行：apt-get install --no-install-recommends ${p.packages}`
    })
  }
} as const
