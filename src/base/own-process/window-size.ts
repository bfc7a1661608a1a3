interface WindowSize {
  readonly columns: number
  readonly rows: number
}

/** The size is 80x24 if the terminal does not know its size. */
export const getWindowSize = ({ columns, rows }: Partial<WindowSize>): WindowSize => ({
  columns: columns || 80,
  rows: rows || 24
})
