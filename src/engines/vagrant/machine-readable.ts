/** A message is one line of `vagrant --machine-readable`, in the form `time,target,type,data…`. */
export interface VagrantMessage {
  /** The target is the name of a machine, or empty. */
  readonly target: string
  readonly type: string
  readonly data: readonly string[]
}

const unescaped = (text: string): string =>
  text.replaceAll('\\n', '\n').replaceAll('\\r', '\r').replaceAll('%!(VAGRANT_COMMA)', ',')

/** The result is undefined for other lines, which plug-ins print in between. */
export const parseMessage = (line: string): VagrantMessage | undefined => {
  const [time, target, type, ...data] = line.split(',')
  if (time === undefined || !/^\d+$/.test(time) || target === undefined || !type) return undefined
  return { target: unescaped(target), type, data: data.map(unescaped) }
}

export const parseMessages = (text: string): readonly VagrantMessage[] =>
  text.split('\n').flatMap((line) => parseMessage(line.endsWith('\r') ? line.slice(0, -1) : line) ?? [])

export interface VagrantError {
  /** The type is the Ruby class of the error. */
  readonly type: string
  readonly text: string
}

/** Finds the error that ended a call, if the output names an error. */
export const findVagrantError = (messages: readonly VagrantMessage[]): VagrantError | undefined => {
  const found = messages.findLast(({ type }) => type === 'error-exit')
  return found === undefined ? undefined : { type: found.data[0] ?? '', text: found.data[1] ?? '' }
}

/** Selects the values of one type by machine, such as `state` or `provider-name` from `vagrant status`. */
export const selectValues = (messages: readonly VagrantMessage[], type: string): ReadonlyMap<string, string> =>
  new Map(messages.flatMap((message) => (message.type === type ? [[message.target, message.data[0] ?? '']] : [])))

/** A `Box` is an installed box for one provider. */
export interface Box {
  readonly name: string
  readonly provider: string
  readonly version: string
}

/** Parses the output of `vagrant box list`. The first message about each box has its name. */
export const parseBoxes = (messages: readonly VagrantMessage[]): readonly Box[] =>
  messages.flatMap(({ type, data }, index) => {
    if (type !== 'box-name') return []
    const after = messages.slice(index + 1)
    const next = after.findIndex((message) => message.type === 'box-name')
    const own = next < 0 ? after : after.slice(0, next)
    const said = (of: string): string => own.find((message) => message.type === of)?.data[0] ?? ''
    return [{ name: data[0] ?? '', provider: said('box-provider'), version: said('box-version') }]
  })
