export const finding = (
  ok: (p: { detail: string }) => { message: string },
  wrong: (p: { detail: string }) => { message: string; fix: string }
) => ({ ok, warn: wrong, error: wrong })

export const disk = (needed: string) =>
  finding(
    ({ detail }) => ({ message: `磁盘剩余空间 ${detail}。` }),
    ({ detail }) => ({
      message: `存放控制节点的磁盘只剩 ${detail}；完成整个课程并保留快照需要 ${needed}。`,
      fix: '请腾出空间或扩大磁盘。如果已有实验环境，也可以删除快照：quorate snapshot list，quorate snapshot delete 名称'
    })
  )
