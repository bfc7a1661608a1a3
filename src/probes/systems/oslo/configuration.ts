/**
 * oslo.config reads the configuration of a service by these rules: an indented line continues the value before it, a
 * comment takes a whole line, and a single invalid line makes the service reject the file.
 */
export type OsloConfiguration =
  | { readonly ok: true; readonly sections: ReadonlyMap<string, ReadonlyMap<string, string>> }
  /** This case has the first invalid line, and its file if the output names the file. */
  | { readonly ok: false; readonly line: number; readonly text: string; readonly file?: string }

/** `head -v` names each file in a line that begins like this. */
const fileMark = /^==> (?=\/.* <==$)/m

/** Reads configuration files of a service as `head -v` prints them. The last value of an option counts. */
export const readOsloConfiguration = (text: string): OsloConfiguration => {
  const sections = new Map<string, Map<string, string>>()
  for (const [index, part] of text.split(fileMark).entries()) {
    const end = part.indexOf('\n')
    const broken = addFile(sections, index === 0 ? part : part.slice(end + 1))
    if (broken !== undefined) return index === 0 ? broken : { ...broken, file: part.slice(0, end).replace(/ <==$/, '') }
  }
  return { ok: true, sections }
}

type Broken = Extract<OsloConfiguration, { readonly ok: false }>

/** Adds the options of one file, and returns its first invalid line, if it has one. */
const addFile = (sections: Map<string, Map<string, string>>, text: string): Broken | undefined => {
  let section: Map<string, string> | undefined
  let open: { readonly key: string; readonly value: string[] } | undefined
  const close = (): void => {
    if (open !== undefined) section?.set(open.key, open.value.join('\n'))
    open = undefined
  }
  for (const [index, written] of text.split(/\r\n|\n|\r/).entries()) {
    const line = written.trimEnd()
    const broken: Broken = { ok: false, line: index + 1, text: line }
    if (line === '') {
      close()
      continue
    }
    if (/^[ \t]/.test(line)) {
      if (open === undefined) return broken
      open.value.push(line.trimStart())
      continue
    }
    close()
    if (line.startsWith('[')) {
      const name = sectionName(line)
      if (name === undefined) return broken
      section = sections.getOrInsertComputed(name, () => new Map())
    } else if (!/^[#;]/.test(line)) {
      const [key, value] = splitAssignment(line) ?? []
      // An option before the first section is invalid, too.
      if (key === undefined || key === '' || value === undefined || section === undefined) return broken
      open = { key, value: [value] }
    }
  }
  close()
  return undefined
}

/** Names of sections are not case-sensitive, except `DEFAULT`. */
const sectionName = (line: string): string | undefined => {
  if (!line.endsWith(']') || line.length <= 2) return undefined
  const name = line.slice(1, -1)
  return name === 'DEFAULT' ? name : name.toLowerCase()
}

const splitAssignment = (line: string): readonly [string, string] | undefined => {
  const at = line.search(/[:=]/)
  if (at < 0) return undefined
  const value = line.slice(at + 1).trim()
  const quote = value[0]
  // As in oslo.config, a single quote character counts as a pair.
  const quoted = (quote === '"' || quote === "'") && value.endsWith(quote)
  return [line.slice(0, at).trim(), quoted ? value.slice(1, -1) : value]
}

/** Parses a boolean as oslo.config does. An invalid value gives undefined, and the service would not start. */
export const parseOsloBoolean = (value: string): boolean | undefined => {
  const word = value.toLowerCase()
  if (['true', '1', 'on', 'yes'].includes(word)) return true
  return ['false', '0', 'off', 'no'].includes(word) ? false : undefined
}

/** Parses a number as oslo.config does. An invalid value gives undefined. */
export const parseOsloNumber = (value: string, kind: 'integer' | 'float'): number | undefined => {
  const pattern = kind === 'integer' ? /^\s*[-+]?\d+\s*$/ : /^\s*[-+]?(?:\d+\.?\d*|\.\d+)(?:e[-+]?\d+)?\s*$/i
  const number = pattern.test(value) ? Number(value) : Number.NaN
  return Number.isFinite(number) ? number : undefined
}

/** Parses a list as oslo.config does: only commas separate items. */
export const parseOsloList = (value: string): readonly string[] => {
  const text = value.trim().replace(/,+$/, '')
  return text === '' ? [] : text.split(',').map((item) => item.trim())
}
