// The texts of the setup are not in the catalogues of src/i18n, because Node may be too old to read TypeScript.

const english = {
  /** @type {(p: { has: string, needs: number, brings: string, folder: string }) => string} */
  fetchingNode: (p) =>
    `This machine has Node ${p.has} and Quorate needs ${p.needs} or newer. Fetching Node ${p.brings} into ${p.folder}, once, about 200 MB. You can also install a newer Node yourself: https://nodejs.org`,
  /** @type {(p: { has: string, needs: number, platform: string }) => string} */
  noNode: (p) =>
    `This machine has Node ${p.has} and Quorate needs ${p.needs} or newer, but npm has none for ${p.platform}. Install a newer Node (https://nodejs.org) and try again.`,
  /** @type {(version: string) => string} */
  withoutTypeScript: (version) => `${version} in a build that cannot run TypeScript,`,
  nodeDoesNotStart:
    'Quorate could not be set up: the Node that it has fetched does not start on this machine. On Linux, a library is usually missing. Install the package libatomic1 (on Fedora: libatomic), and try again.',
  fetchingPackages: 'Installing the packages that Quorate is made of, about 200 MB. It takes a minute or two.',
  building: 'Building Quorate.',
  /** @type {(p: { command: string }) => string} */
  failed: (p) =>
    `Quorate could not be set up: \`${p.command}\` failed; its output is above. Most often the network is at fault. Try again: finished steps are kept.`,
  /** @type {(p: { program: string }) => string} */
  notFound: (p) =>
    `Quorate could not be set up: \`${p.program}\` cannot be started here. Install Node with npm (https://nodejs.org) and try again.`,
  /** @type {(p: { folder: string }) => string} */
  diskFull: (p) =>
    `Quorate could not be set up: the disk of ${p.folder} is full. Free some space, 1 GB is enough for this step, and try again: nothing half-made is left behind.`,
  /** @type {(p: { folder: string }) => string} */
  notWritable: (p) =>
    `Quorate could not be set up: you may not write to ${p.folder}, or to something that an earlier start made in it. It is read-only or belongs to another user. Clone Quorate into a folder of your own and start it there, or let the owner run \`npm start\` here once.`,
  /** @type {(p: { folder: string }) => string} */
  heldOpen: (p) =>
    `Quorate could not be set up: for a minute, Windows refused to move a folder in ${p.folder}. A virus scanner, OneDrive or a running Quorate probably has a file open there. Close other windows of Quorate, wait until the scanner has finished, and try again.`,
  /** @type {(p: { folder: string, detail: string }) => string} */
  refused: (p) =>
    `Quorate could not be set up: the system refused something in ${p.folder} (${p.detail}). Put that right and try again: nothing half-made is left behind.`,
  /** @type {(p: { folder: string }) => string} */
  noLockFile: (p) =>
    `There is nothing to set up in ${p.folder}: it has no package-lock.json. In an installed package everything is built; run \`quorate\`. In a clone the file is missing; \`git checkout package-lock.json\` brings it back.`,
  buildFailed: 'Quorate could not be built: the errors above are in its sources. `git status` shows what was changed.',
  packagesDamaged:
    'Quorate could not be built: packages in node_modules are damaged or incomplete. Try again: they are installed anew.',
  notBuilt:
    'Quorate was installed without being built, because npm was set to ignore scripts. In a clone, run `npm start`. Otherwise install it again with `--ignore-scripts=false`; if you made the package yourself, run `npm pack` with this option, too.'
}

/** @typedef {typeof english} Messages */

/** @type {Messages} */
const chinese = {
  fetchingNode: (p) =>
    `本机的 Node 是 ${p.has}，Quorate 需要 ${p.needs} 或更新版本：正在把 Node ${p.brings} 下载到 ${p.folder}（只需一次，约 200 MB）。自行安装较新的 Node（https://nodejs.org）也可以。`,
  noNode: (p) =>
    `本机的 Node 是 ${p.has}，Quorate 需要 ${p.needs} 或更新版本，而 npm 上没有适用于 ${p.platform} 的版本。请先安装较新的 Node（https://nodejs.org），再试一次。`,
  withoutTypeScript: (version) => `${version}（这个构建不能运行 TypeScript）`,
  nodeDoesNotStart:
    'Quorate 没有准备好：下载的 Node 无法在本机启动。在 Linux 上，通常是缺少一个库。请安装软件包 libatomic1（Fedora 上为 libatomic），再试一次。',
  fetchingPackages: '正在安装 Quorate 所用的软件包，约 200 MB，需要一两分钟。',
  building: '正在构建 Quorate。',
  failed: (p) =>
    `Quorate 没有准备好：\`${p.command}\` 失败，原因见上方输出，多半是网络问题。重试即可，已完成的步骤不会重做。`,
  notFound: (p) =>
    `Quorate 没有准备好：本机无法运行 \`${p.program}\`。请安装带 npm 的 Node（https://nodejs.org），再试一次。`,
  diskFull: (p) =>
    `Quorate 没有准备好：${p.folder} 所在的磁盘已满。请腾出空间（这一步有 1 GB 就够），然后重试；没有留下任何半成品。`,
  notWritable: (p) =>
    `Quorate 没有准备好：你无权写入 ${p.folder}，或无权写入之前启动时在其中生成的文件。它是只读的，或属于其他用户。请把 Quorate 克隆到自己的目录再启动，或请其所有者在这里运行一次 \`npm start\`。`,
  heldOpen: (p) =>
    `Quorate 没有准备好：整整一分钟，Windows 都拒绝移动 ${p.folder} 中的一个目录。可能是杀毒软件、OneDrive 或正在运行的 Quorate 打开了其中的文件。请关闭其他 Quorate 窗口，等杀毒软件扫描完毕，再试一次。`,
  refused: (p) =>
    `Quorate 没有准备好：系统拒绝了在 ${p.folder} 中的一项操作（${p.detail}）。请先解决这个问题，再试一次；没有留下任何半成品。`,
  noLockFile: (p) =>
    `${p.folder} 中没有 package-lock.json，因此无从准备。如果这是安装好的软件包，它已经构建完毕，直接运行 \`quorate\` 即可。如果这是克隆的仓库，则是文件丢失了，可用 \`git checkout package-lock.json\` 恢复。`,
  buildFailed: 'Quorate 构建失败：上方的错误出在它的源代码中。可用 `git status` 查看改动了什么。',
  packagesDamaged: 'Quorate 构建失败：node_modules 中的软件包已损坏或不完整。重试即可，它们会重新安装。',
  notBuilt:
    '这份 Quorate 安装时没有构建，因为 npm 被设置为忽略脚本。如果这是克隆的仓库，请运行 `npm start`；否则请加上 `--ignore-scripts=false` 重新安装，如果软件包是你自己打包的，打包时也要加上。'
}

/**
 * Returns the texts in the language of the environment, which is chosen as in src/i18n/locale.ts.
 * @param {NodeJS.ProcessEnv} environment
 */
export const chooseMessages = (environment) => {
  const ofSystem = process.platform === 'win32' ? Intl.DateTimeFormat().resolvedOptions().locale : ''
  const wanted = environment.LC_ALL || environment.LC_MESSAGES || environment.LANG || ofSystem
  return /^zh(?:[-_.]|$)/i.test(wanted) ? chinese : english
}
