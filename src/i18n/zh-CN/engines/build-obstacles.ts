const buildObstacles: Readonly<Record<string, { why: string; how: string }>> = {
  apparmor: {
    why: 'AppArmor 禁止普通用户创建用户命名空间',
    how: '可以在下次重启之前临时允许：sudo sysctl -w kernel.apparmor_restrict_unprivileged_userns=0'
  },
  'no-ids': {
    why: '当前用户没有从属用户 ID 和从属组 ID',
    how: '请运行：sudo usermod --add-subuids 100000-165535 --add-subgids 100000-165535 "$USER"（如果 /etc/subuid 已把这些编号分配给其他用户，请换一段编号）。'
  },
  'old-unshare': {
    why: '本机的 `unshare` 早于 util-linux 2.38',
    how: '请以 root 身份运行相应的命令。'
  }
}

const kernel = { why: '系统禁止普通用户创建用户命名空间', how: '请用 sysctl 调高 user.max_user_namespaces。' }

export const buildObstacle = (name: string): { message: string; fix: string } => {
  const { why, how } = buildObstacles[name] ?? kernel
  return {
    message: `在本机上只有 root 能构建控制节点镜像：${why}。`,
    fix: `请运行 quorate doctor --fix，它会以 root 身份构建。班级的镜像和 box 必须由你自己构建，为此${how}`
  }
}
