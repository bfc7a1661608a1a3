import type { Key } from 'ink'
import { isInDesk } from '../../base/desk.ts'
import type { Paint } from '../../render/terminal/paint.ts'

/** A scope gives keys their meaning. It is a screen, or a pane that takes keys of its own. */
export type KeyScope =
  'course' | 'lab' | 'quiz' | 'shell' | 'snapshots' | 'setup' | 'drills' | 'drill' | 'scene' | 'faults'

export type UiCommand =
  | 'help'
  | 'leave'
  | 'back'
  | 'open'
  | 'section'
  | 'shell'
  | 'hint'
  | 'questions'
  | 'skip'
  | 'variant'
  | 'answer'
  | 'question'
  | 'mark'
  | 'choose'
  | 'experiment'
  | 'checkNow'
  | 'faults'
  | 'events'
  | 'time'
  | 'pick'
  | 'code'
  | 'type'
  | 'typeInTurn'
  | 'copy'
  | 'showPlain'
  | 'search'
  | 'focus'
  | 'move'
  | 'language'
  | 'page'
  | 'edge'
  | 'zoom'
  | 'split'
  | 'hide'
  | 'unhide'
  | 'fullShell'
  | 'palette'
  | 'leaveShell'
  | 'shellPage'
  | 'summary'
  | 'today'
  | 'dismiss'
  | 'snapshots'
  | 'saveSnapshot'
  | 'restoreSnapshot'
  | 'deleteSnapshot'
  | 'undo'
  | 'toStart'
  | 'handIn'
  | 'setup'
  | 'begin'
  | 'production'
  | 'drills'
  | 'beginDrill'
  | 'onCall'
  | 'review'
  | 'notes'
  | 'replay'
  | 'diagnose'
  | 'finishDrill'
  | 'abortDrill'
  | 'ask'
  | 'messages'
  | 'exam'
  | 'build'
  | 'repair'
  | 'lesson'
  | 'suspend'
  | 'quit'

/** The argument of a handler is a direction, or the index of a controller. */
export type CommandHandlers = Readonly<Partial<Record<UiCommand, (argument: number) => void>>>

/** A binding ties a command to its keys. Its words are in the catalogues (`tui.keys`). */
export interface Binding {
  readonly command: UiCommand
  /** Each key gives the command an argument: a direction, or the index of a controller. */
  readonly keys: Readonly<Record<string, number>>
  /** The help shows the keys like this. Of several keys that do the same, it shows the first. */
  readonly shown: string
  readonly scopes: readonly KeyScope[]
}

const outsideQuiz = ['course', 'lab'] as const
const pictures = ['scene', 'faults'] as const
const allScreens = ['course', 'lab', 'quiz', 'snapshots', 'setup', 'drills', 'drill', ...pictures] as const

/** This scope is only for the help. A shell reads the keyboard itself, without this table (`shell/keys.ts`). */
const inShell: readonly KeyScope[] = ['shell']

/** A command without a key gets the empty name, which no key has. */
const onlyInPalette = { keys: { '': 0 }, shown: '' }

/** Letters and numbers select the choices. The arrows reach the choices after the sixth. */
const choiceKeys = { a: 0, 1: 0, b: 1, 2: 1, c: 2, 3: 2, d: 3, 4: 3, e: 4, 5: 4, f: 5, 6: 5 }

/** This table has every key. The row at the bottom of a screen shows as many as fit, in this order. */
export const bindings: readonly Binding[] = [
  { command: 'help', keys: { '?': 0 }, shown: '?', scopes: allScreens },
  { command: 'palette', keys: { ':': 0, 'ctrl+p': 0 }, shown: ':', scopes: allScreens },
  { command: 'leave', keys: { q: 0 }, shown: 'q', scopes: ['course'] },
  {
    command: 'back',
    keys: { q: 0, escape: 0 },
    shown: 'q',
    scopes: ['lab', 'quiz', 'snapshots', 'setup', 'drills', 'drill', ...pictures]
  },
  { command: 'open', keys: { return: 0 }, shown: 'Enter', scopes: outsideQuiz },
  { command: 'answer', keys: { return: 0 }, shown: 'Enter', scopes: ['quiz'] },
  { command: 'mark', keys: { ' ': 0 }, shown: 'Space', scopes: ['quiz'] },
  { command: 'choose', keys: choiceKeys, shown: 'a b c', scopes: ['quiz'] },
  { command: 'question', keys: { left: -1, p: -1, right: 1, n: 1 }, shown: '←→', scopes: ['quiz'] },
  { command: 'time', keys: { left: -1, p: -1, right: 1, n: 1 }, shown: '←→', scopes: pictures },
  { command: 'pick', keys: { return: 0 }, shown: 'Enter', scopes: pictures },
  { command: 'begin', keys: { return: 0 }, shown: 'Enter', scopes: ['setup'] },
  { command: 'restoreSnapshot', keys: { return: 0 }, shown: 'Enter', scopes: ['snapshots'] },
  { command: 'saveSnapshot', keys: { s: 0 }, shown: 's', scopes: ['snapshots'] },
  { command: 'deleteSnapshot', keys: { d: 0 }, shown: 'd', scopes: ['snapshots'] },
  { command: 'beginDrill', keys: { return: 0 }, shown: 'Enter', scopes: ['drills'] },
  { command: 'onCall', keys: { o: 0 }, shown: 'o', scopes: ['drills'] },
  { command: 'review', keys: { r: 0 }, shown: 'r', scopes: ['drills'] },
  { command: 'notes', keys: { n: 0 }, shown: 'n', scopes: ['drills'] },
  { command: 'replay', keys: { F: 0 }, shown: 'F', scopes: ['drills'] },
  { command: 'diagnose', keys: { a: 0 }, shown: 'a', scopes: ['drill'] },
  { command: 'finishDrill', keys: { f: 0 }, shown: 'f', scopes: ['drill'] },
  { command: 'abortDrill', keys: { x: 0 }, shown: 'x', scopes: ['drill'] },
  { command: 'section', keys: { left: -1, p: -1, right: 1, n: 1 }, shown: '←→', scopes: ['lab'] },
  { command: 'shell', keys: { 1: 0, 2: 1, 3: 2 }, shown: '1 2 3', scopes: [...outsideQuiz, 'drill'] },
  { command: 'search', keys: { '/': 0 }, shown: '/', scopes: ['lab'] },
  { command: 'hint', keys: { h: 0 }, shown: 'h', scopes: ['lab'] },
  { command: 'questions', keys: { a: 0 }, shown: 'a', scopes: ['lab'] },
  { command: 'skip', keys: { S: 0 }, shown: 'S', scopes: ['lab'] },
  { command: 'variant', keys: { v: 0 }, shown: 'v', scopes: ['lab'] },
  { command: 'experiment', keys: { e: 0 }, shown: 'e', scopes: ['lab'] },
  { command: 'checkNow', keys: { r: 0 }, shown: 'r', scopes: ['lab'] },
  { command: 'faults', keys: { F: 0 }, shown: 'F', scopes: ['lab'] },
  { command: 'events', keys: { V: 0 }, shown: 'V', scopes: ['lab', 'faults'] },
  { command: 'focus', keys: { tab: 1, 'shift+tab': -1 }, shown: 'Tab', scopes: ['lab'] },
  { command: 'move', keys: { up: -1, k: -1, down: 1, j: 1 }, shown: '↑↓', scopes: allScreens },
  { command: 'code', keys: { c: 1, C: -1 }, shown: 'c', scopes: ['lab'] },
  { command: 'type', keys: { t: 0 }, shown: 't', scopes: ['lab'] },
  { command: 'typeInTurn', keys: { T: 0 }, shown: 'T', scopes: ['lab'] },
  { command: 'copy', keys: { y: 0 }, shown: 'y', scopes: ['lab'] },
  { command: 'showPlain', keys: { Y: 0 }, shown: 'Y', scopes: ['lab'] },
  { command: 'language', keys: { l: 0 }, shown: 'l', scopes: allScreens },
  { command: 'zoom', keys: { z: 0 }, shown: 'z', scopes: ['lab'] },
  { command: 'split', keys: { '<': -1, '>': 1 }, shown: '< >', scopes: ['lab'] },
  { command: 'hide', keys: { x: 0 }, shown: 'x', scopes: ['lab'] },
  { command: 'unhide', ...onlyInPalette, scopes: ['lab'] },
  { command: 'fullShell', keys: { f: 0 }, shown: 'f', scopes: ['lab', 'faults'] },
  {
    command: 'page',
    keys: { pageUp: -1, b: -1, pageDown: 1, ' ': 1 },
    shown: 'PgUp PgDn',
    scopes: ['lab', 'setup', 'drills', 'drill']
  },
  { command: 'page', keys: { pageUp: -1, pageDown: 1 }, shown: 'PgUp PgDn', scopes: ['quiz'] },
  { command: 'edge', keys: { home: -1, g: -1, end: 1, G: 1 }, shown: 'Home End', scopes: allScreens },
  { command: 'summary', keys: { w: 0 }, shown: 'w', scopes: ['lab'] },
  { command: 'today', keys: { w: 0 }, shown: 'w', scopes: ['course'] },
  { command: 'dismiss', keys: { D: 0 }, shown: 'D', scopes: ['lab'] },
  { command: 'build', keys: { B: 0 }, shown: 'B', scopes: outsideQuiz },
  { command: 'repair', keys: { P: 0 }, shown: 'P', scopes: outsideQuiz },
  { command: 'lesson', keys: { L: 0 }, shown: 'L', scopes: ['lab'] },
  { command: 'production', keys: { A: 0 }, shown: 'A', scopes: ['course'] },
  { command: 'drills', keys: { d: 0 }, shown: 'd', scopes: outsideQuiz },
  { command: 'snapshots', keys: { s: 0 }, shown: 's', scopes: [...outsideQuiz, 'drill'] },
  { command: 'toStart', keys: { R: 0 }, shown: 'R', scopes: outsideQuiz },
  { command: 'undo', keys: { U: 0 }, shown: 'U', scopes: [...outsideQuiz, 'snapshots'] },
  { command: 'handIn', keys: { H: 0 }, shown: 'H', scopes: outsideQuiz },
  { command: 'setup', keys: { u: 0 }, shown: 'u', scopes: [...outsideQuiz, 'drill'] },
  { command: 'ask', keys: { '!': 0 }, shown: '!', scopes: [...outsideQuiz, 'drill'] },
  { command: 'messages', keys: { m: 0 }, shown: 'm', scopes: [...outsideQuiz, 'drill'] },
  { command: 'exam', keys: { E: 0 }, shown: 'E', scopes: outsideQuiz },
  { command: 'leaveShell', keys: { 'ctrl+]': 0 }, shown: 'Ctrl-]', scopes: inShell },
  { command: 'shellPage', keys: { 'shift+pageUp': -1, 'shift+pageDown': 1 }, shown: 'Shift-PgUp', scopes: inShell },
  { command: 'suspend', keys: { 'ctrl+z': 0 }, shown: 'Ctrl-Z', scopes: allScreens },
  { command: 'quit', keys: { 'ctrl+c': 0 }, shown: 'Ctrl-C', scopes: allScreens }
]

/** These commands are useless with a screen reader, which has one pane at a time, and shells outside the panes. */
const onlyWithPanes: readonly UiCommand[] = ['zoom', 'split', 'hide', 'unhide', 'type', 'typeInTurn']

/** Lists the keys that the help shows. An ASCII terminal cannot switch to Chinese. */
export const listBindings = (
  scope: KeyScope,
  { unicode, spoken }: Pick<Paint, 'unicode' | 'spoken'>,
  refused: readonly UiCommand[] = []
): readonly Binding[] =>
  bindings.filter(
    ({ command, scopes }) =>
      scopes.includes(scope) &&
      !refused.includes(command) &&
      (!['ask', 'messages'].includes(command) || isInDesk()) &&
      (unicode || command !== 'language') &&
      !(spoken && onlyWithPanes.includes(command))
  )

export const findCommand = (scope: KeyScope, key: string): { command: UiCommand; argument: number } | undefined => {
  const found = bindings.find(({ keys, scopes }) => scopes.includes(scope) && Object.hasOwn(keys, key))
  const argument = found?.keys[key]
  return found === undefined || argument === undefined ? undefined : { command: found.command, argument }
}

/** Keyboards have these names for the keys. */
const shownNames: Readonly<Record<string, string>> = {
  up: '↑',
  down: '↓',
  left: '←',
  right: '→',
  pageUp: 'PgUp',
  pageDown: 'PgDn',
  home: 'Home',
  end: 'End',
  return: 'Enter',
  escape: 'Esc',
  tab: 'Tab',
  'shift+tab': 'Shift-Tab',
  'ctrl+c': 'Ctrl-C',
  'ctrl+z': 'Ctrl-Z',
  'ctrl+p': 'Ctrl-P',
  ' ': 'Space'
}

export const nameKey = (key: string): string => shownNames[key] ?? key

const arrowNames: Readonly<Record<string, string>> = { '↑': 'Up', '↓': 'Down', '←': 'Left', '→': 'Right' }

/** Arrows get their names for screen readers, and in ASCII, where `<` and `>` would be taken for other keys. */
export const spellKeys = (shown: string, { spoken, unicode }: Pick<Paint, 'spoken' | 'unicode'>): string =>
  spoken || !unicode
    ? Array.from(shown, (sign) => (sign in arrowNames ? `${arrowNames[sign]} ` : sign))
        .join('')
        .trim()
    : shown

const named = [
  ['upArrow', 'up'],
  ['downArrow', 'down'],
  ['leftArrow', 'left'],
  ['rightArrow', 'right'],
  ['pageUp', 'pageUp'],
  ['pageDown', 'pageDown'],
  ['home', 'home'],
  ['end', 'end'],
  ['return', 'return'],
  ['escape', 'escape'],
  ['tab', 'tab'],
  ['backspace', 'backspace'],
  ['delete', 'backspace']
] as const satisfies readonly (readonly [keyof Key, string])[]

/** Ink names no keys in input of several characters. */
const unnamed: Readonly<Record<string, string>> = {
  '\r': 'return',
  '\n': 'return',
  '\t': 'tab',
  '\u007f': 'backspace',
  '\u0003': 'ctrl+c',
  '\u0015': 'ctrl+u',
  '\u0017': 'ctrl+w',
  '\u001a': 'ctrl+z'
}

/** Returns the names of the keys in one piece of input, which has several keys if somebody types fast. */
export const decodeKeys = (input: string, key: Key): readonly string[] => {
  const name = named.find(([flag]) => key[flag])?.[1]
  if (name !== undefined) return [key.shift ? `shift+${name}` : name]
  if (key.ctrl) return [`ctrl+${input}`]
  return key.meta ? [] : Array.from(input, (character) => unnamed[character] ?? character)
}

/** A terminal sends these sequences for the keys that have names. */
const sequences: Readonly<Record<string, string>> = {
  up: '\u001b[A',
  down: '\u001b[B',
  right: '\u001b[C',
  left: '\u001b[D',
  home: '\u001b[H',
  end: '\u001b[F',
  pageUp: '\u001b[5~',
  pageDown: '\u001b[6~',
  return: '\r',
  escape: '\u001b',
  tab: '\t',
  'shift+tab': '\u001b[Z',
  backspace: '\u007f'
}

/** Returns the bytes that a terminal sends for keys. This is the reverse of `decodeKeys`. */
export const encodeKeys = (keys: readonly string[]): Buffer =>
  Buffer.from(
    keys
      .map((key) => {
        const control = /^ctrl\+(.)$/.exec(key)?.[1]
        return control === undefined ? (sequences[key] ?? key) : String.fromCharCode(control.charCodeAt(0) & 0x1f)
      })
      .join('')
  )
