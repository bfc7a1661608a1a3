import { Box, Text } from 'ink'
import type { ReactElement } from 'react'
import { toAsciiInPlace } from '../../render/terminal/paint.ts'
import type { Size } from './layout.ts'
import { useUi } from './ui.ts'

export interface RowsProps {
  readonly size: Size
  /** The rows are painted, and no wider than the size. Rows below the size are left out. */
  readonly rows: readonly string[]
}

/** Shows rows of text in exactly the given room. */
export const Rows = ({ size, rows }: RowsProps): ReactElement => {
  const { paint } = useUi()
  const shown = rows.slice(0, size.rows)
  // A screen reader would read the spaces that align columns.
  const text = (paint.spoken ? shown.map((row) => row.trimEnd()) : shown).join('\n')
  // The box does not clip, because the rows fit already, and Ink would take each row apart once more.
  return (
    <Box width={size.columns} height={size.rows} flexShrink={0}>
      <Text wrap="truncate">{paint.unicode ? text : toAsciiInPlace(text)}</Text>
    </Box>
  )
}
