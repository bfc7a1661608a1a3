/** Chinese texts of courses avoid one word, and use the word of `docs/glossary.zh-CN.md` in its place. */
export interface AvoidedWord {
  readonly avoid: string
  readonly write: string
}

/** These words are wrong in every sentence. A word that depends on its sentence stands only in the glossary. */
export const avoidedWords: readonly AvoidedWord[] = [
  { avoid: '主/从', write: '主备' },
  { avoid: '主/主', write: '多活' },
  { avoid: '主分量', write: '主组件' },
  { avoid: '写入点', write: '写节点' },
  { avoid: '无法定票数', write: '票数不足' },
  { avoid: '应有票数', write: '预期票数' },
  { avoid: '期望票数', write: '预期票数' },
  { avoid: '监控操作', write: '监视操作' },
  { avoid: '连锁故障', write: '级联故障' },
  { avoid: '虚拟地址', write: '虚拟 IP' },
  { avoid: '虚拟机器', write: '虚拟机' },
  { avoid: '域名服务器', write: 'DNS 服务器' },
  { avoid: '死了', write: '宕机' },
  { avoid: '死掉', write: '宕机' },
  { avoid: '宕掉', write: '宕机' },
  { avoid: '挂死', write: '卡死' },
  { avoid: '杀死', write: '杀掉' },
  { avoid: '课文', write: '讲义' },
  { avoid: '行为检查', write: '故障测试' },
  { avoid: '参考答案', write: '参考解答' },
  { avoid: '键入', write: '输入' },
  { avoid: '您', write: '你' }
]
