export const zhCN = {
  names: {
    missingUnits: '资源所需但缺失或被屏蔽的单元',
    missingResourceAgents: '未安装的资源代理',
    missingFenceAgents: '未安装的隔离代理'
  }
} as const
