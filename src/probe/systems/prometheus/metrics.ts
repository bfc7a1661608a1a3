const keywords = new Set(['and', 'or', 'unless', 'bool', 'offset', 'atan2', 'group_left', 'group_right', 'inf', 'nan'])

/** Lists the metrics without which a PromQL expression gives nothing, unless it provides for missing metrics. */
export const listMetrics = (expression: string): readonly string[] => {
  const bare = expression
    .slice(0, 4000)
    .replace(/"(?:[^"\\]|\\.)*"/g, '')
    .replace(/\{[^{}]*\}|\[[^[\]]*\]/g, ' ')
    .replace(/\b(?:by|without|on|ignoring|group_left|group_right)\s*\([^()]*\)/g, ' ')
  if (/\babsent(?:_over_time)?\s*\(|\bor\b/.test(bare)) return []
  const names = bare.split(/\bunless\b/)[0]?.match(/(?<![\w:.])[A-Za-z_][\w:]*(?![\w:]|\s*\()/g) ?? []
  return [...new Set(names)].filter((name) => !keywords.has(name.toLowerCase()))
}
