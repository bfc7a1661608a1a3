/** A size is measured in cells. */
export interface Size {
  readonly columns: number
  readonly rows: number
}

/** Everything is readable in a window of at least this size. */
export const leastSize: Size = { columns: 60, rows: 16 }

export const isTooSmall = ({ columns, rows }: Size): boolean => columns < leastSize.columns || rows < leastSize.rows

/** Finds the first of `count` items to show, so that the chosen item is in the middle if possible. */
export const findFirstRow = (count: number, rows: number, chosen: number): number =>
  Math.max(0, Math.min(chosen - Math.floor(rows / 2), count - rows))

/** Returns the first row to show so that a block is in view. A block longer than the pane shows its beginning. */
export const scrollToShow = (
  scroll: number,
  { first, last, rows }: { readonly first: number; readonly last: number; readonly rows: number }
): number => (first < scroll ? first : last >= scroll + rows ? Math.min(first, last - rows + 1) : scroll)
