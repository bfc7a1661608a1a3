/** A size in cells. */
export interface Size {
  readonly columns: number
  readonly rows: number
}

/** The smallest window that everything is readable in. */
export const leastSize: Size = { columns: 60, rows: 16 }

export const isTooSmall = ({ columns, rows }: Size): boolean => columns < leastSize.columns || rows < leastSize.rows

/** The first of `count` items to show in so many rows, so that the chosen one is in the middle where possible. */
export const findFirstRow = (count: number, rows: number, chosen: number): number =>
  Math.max(0, Math.min(chosen - Math.floor(rows / 2), count - rows))

/** The first row to show so that a block is in view. Of a block longer than the pane, its beginning is. */
export const scrollToShow = (
  scroll: number,
  { first, last, rows }: { readonly first: number; readonly last: number; readonly rows: number }
): number => (first < scroll ? first : last >= scroll + rows ? Math.min(first, last - rows + 1) : scroll)
