import type { Size } from '../frame/layout.ts'

/** The focus goes round the panes in this order. A column has its panes from top to bottom. */
const paneList = [
  { id: 'lesson', column: 'left' },
  { id: 'tasks', column: 'right' },
  { id: 'cluster', column: 'right' },
  { id: 'shell', column: 'left' }
] as const

export type Pane = (typeof paneList)[number]['id']
export const panes: readonly Pane[] = paneList.map(({ id }) => id)

/** The choice says which panes the learner wants to see. */
export interface PaneChoice {
  readonly focus: Pane
  /** The focused pane has all the room. */
  readonly isZoomed: boolean
  readonly hidden: readonly Pane[]
  /** The learner has moved the line between lesson and shell by this many steps. Below zero, the line is higher. */
  readonly split?: number
  /** The live view shows its events in place of its picture. */
  readonly showsEvents?: boolean
}

/** Each step moves the line between lesson and shell by this share of the column, for at most `maxSteps` steps. */
const splitStep = 0.08
const maxSteps = 4

export const moveSplit = ({ split = 0 }: PaneChoice, by: number): number =>
  Math.max(-maxSteps, Math.min(split + by, maxSteps))

/** The title stands above the panes, and the keys stand below them. */
export const titleRows = 1
const frameRows = titleRows + 1

/** From this size on, several panes show at once. Below it, they are tabs. Diagrams are up to 76 cells wide. */
const roomy: Size = { columns: 116, rows: 28 }
const lessonColumns = 76

/** Two columns of panes are separated by a line with a space on both sides. */
export const gutter = 3

/** The area of a pane lies below its head of one row. */
export interface PaneArea extends Size {
  readonly pane: Pane
  /** `x` and `y` give the area's first cell in the window. */
  readonly x: number
  readonly y: number
}

export type LabLayout =
  /** One pane stands below a row of tabs. */
  | { readonly kind: 'tabs'; readonly tabs: readonly Pane[]; readonly area: PaneArea }
  /** The panes stand in columns, each pane below a head of its own. */
  | { readonly kind: 'panes'; readonly columns: readonly (readonly PaneArea[])[] }

/** Lists the panes that are not hidden. The focused pane always shows. */
export const listShownPanes = ({ hidden, focus }: PaneChoice): readonly Pane[] =>
  panes.filter((pane) => pane === focus || !hidden.includes(pane))

export interface LayoutOptions {
  /** If true, one pane shows at a time, however large the window is. */
  readonly isLinear?: boolean
  /** The value is true once a shell was opened. Until then, its pane needs hardly any room. */
  readonly hasShell?: boolean
}

export const layOutLab = (
  size: Size,
  noticeRows: number,
  choice: PaneChoice,
  { isLinear = false, hasShell = true }: LayoutOptions = {}
): LabLayout => {
  const rows = size.rows - frameRows - noticeRows
  const shown = listShownPanes(choice)
  const isRoomy = !isLinear && size.columns >= roomy.columns && size.rows >= roomy.rows
  if (!isRoomy) {
    const area = { pane: choice.focus, x: 0, y: titleRows + 1, columns: size.columns, rows: rows - 1 }
    return { kind: 'tabs', tabs: shown, area }
  }
  const stack = (column: readonly Pane[], x: number, columns: number): readonly PaneArea[] =>
    stacked(column, { x, columns, rows }, choice, hasShell)
  if (choice.isZoomed) return { kind: 'panes', columns: [stack([choice.focus], 0, size.columns)] }
  const inColumn = (side: 'left' | 'right'): readonly Pane[] =>
    paneList.filter(({ id, column }) => column === side && shown.includes(id)).map(({ id }) => id)
  const [left, right] = [inColumn('left'), inColumn('right')]
  if (left.length === 0 || right.length === 0) {
    return { kind: 'panes', columns: [stack([...left, ...right], 0, size.columns)] }
  }
  const rightColumns = Math.min(60, Math.round(size.columns * 0.36), size.columns - gutter - lessonColumns)
  const x = size.columns - rightColumns
  return { kind: 'panes', columns: [stack(left, 0, x - gutter), stack(right, x, rightColumns)] }
}

/** Lower panes get a little less than their share, because the first pane of a column matters most. */
const lowerShare = 0.9

/** The shell has this share of the lesson's column, more while somebody types than while somebody reads. */
const shellShare = { typing: 0.64, reading: 0.36 } as const

/** A pane has at least this many rows, including its head. */
const leastRows = 8

/** Without a shell, its pane has only the head, and says how to open a shell. */
const noShellRows = 3

/** Divides a column among its panes, heads included. */
const stacked = (
  column: readonly Pane[],
  { x, columns, rows }: { readonly x: number; readonly columns: number; readonly rows: number },
  { focus, split = 0 }: PaneChoice,
  hasShell: boolean
): readonly PaneArea[] => {
  const rowsFor = (pane: Pane): number => {
    if (pane === 'shell' && !hasShell) return noShellRows
    const isBesideLesson = pane === 'shell' && column.length === 2 && column[0] === 'lesson'
    const share = isBesideLesson
      ? shellShare[focus === 'shell' ? 'typing' : 'reading'] - split * splitStep
      : lowerShare / column.length
    return Math.max(leastRows, Math.min(Math.round(rows * share), rows - leastRows))
  }
  const lower = column.slice(1).map(rowsFor)
  const heights = [rows - lower.reduce((sum, height) => sum + height, 0), ...lower]
  let y = titleRows
  return column.map((pane, index) => {
    const height = heights[index] ?? 0
    const area = { pane, x, y: y + 1, columns, rows: height - 1 }
    y += height
    return area
  })
}

/** Returns the area of every pane that shows. */
export const layOutPanes = (layout: LabLayout): readonly PaneArea[] =>
  layout.kind === 'tabs' ? [layout.area] : layout.columns.flat()

/** Finds the pane that a cell of the window belongs to. The head counts as part of the pane. */
export const findPaneAt = (
  areas: readonly PaneArea[],
  { x, y }: { readonly x: number; readonly y: number }
): Pane | undefined =>
  areas.find((area) => x >= area.x && x < area.x + area.columns && y >= area.y - 1 && y < area.y + area.rows)?.pane
