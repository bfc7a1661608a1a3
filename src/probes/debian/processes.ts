import { keepLines, type ProbeSection, type SectionOutput, sharedCommands, splitLines } from '../probe.ts'
import { quote, type Shell, script } from '../shell.ts'

/** `USER_HZ` is the unit of times in `/proc`, and is the same on every Linux. */
const ticksPerSecond = 100

/** Reads `/proc/<pid>/stat`. The name of the process can contain any character, so fields are counted from its end. */
export const readStat = (line: string) => {
  const id = /^(\d{1,10}) /.exec(line)?.[1]
  const fields = line.slice(line.lastIndexOf(')') + 2).split(' ')
  const started = Number(fields[19])
  return id === undefined || fields[0] === undefined || !Number.isFinite(started)
    ? undefined
    : { id: Number(id), state: fields[0], startedAt: started / ticksPerSecond }
}

/** Finds the ids of processes by patterns of their names, whether systemd has started them or somebody by hand. */
export const findProcesses = (...names: readonly string[]): Shell =>
  script('debian/find-processes.sh', ...names.map(quote))

/** Prints the processes of a program with their command lines. */
export const processesSection = (program: string): ProbeSection => ({
  find: findProcesses(program),
  command: 'ps -o pid,stat,args -p $found',
  after: script('debian/describe-processes.sh', '$found')
})

export interface Process {
  readonly id: number
  /** The state is the kernel's letter, such as R, S, D or T. */
  readonly state: string
  /** The time is in seconds since boot. */
  readonly startedAt: number
  /** The words are the arguments of the command line, without the program. */
  readonly words: readonly string[]
}

/** The result is undefined if the section failed. */
export const readProcesses = ({ output, exitCode }: SectionOutput): readonly Process[] | undefined => {
  if (exitCode !== 0) return undefined
  const blocks = output.split(/^process /m).slice(1)
  return blocks.flatMap((block) => {
    const [line = '', ...words] = splitLines(block)
    const stat = readStat(line)
    // A process that has ended in the meantime has no command line.
    return stat === undefined || stat.state === 'Z' ? [] : [{ ...stat, words: words.slice(1) }]
  })
}

/** Prints the names and states of all processes. The evidence shows the names that begin with `program`. */
export const statesSection = (program: string): ProbeSection => ({
  uses: 'processes',
  command: sharedCommands.processes,
  excerpt: keepLines(new RegExp(`^${program}`))
})

export interface ProcessState {
  /** The kernel shortens the name to 15 characters. */
  readonly name: string
  /** The state is the kernel's letter, such as R, S, D or T. */
  readonly state: string
}

/** Reads the processes whose names match. The result is undefined if the section failed. */
export const readStates = (
  { output, exitCode }: SectionOutput,
  wanted: RegExp
): readonly ProcessState[] | undefined => {
  if (exitCode !== 0) return undefined
  return splitLines(output).flatMap((line) => {
    const [, name, state] = /^(\S{1,15}) +([A-Za-z])\S*$/.exec(line) ?? []
    return name === undefined || !wanted.test(name) || state === undefined || state === 'Z' ? [] : [{ name, state }]
  })
}

/** Tells whether a signal has stopped a process. */
export const isStopped = ({ state }: { readonly state: string }): boolean => state === 'T' || state === 't'

/** Ends a section like a time-out if a signal has stopped one of these processes, so nobody waits for an answer. */
export const unlessStopped = (...names: readonly string[]) =>
  ({
    uses: 'processes',
    before: `case $processes in ${names.map((name) => `*'${name.padEnd(15)} '[Tt]*`).join('|')}) exit 124 ;; esac`
  }) as const
