import { Box } from 'ink'
import type { ReactElement } from 'react'
import { wrapText } from '../../render/terminal/wrap.ts'
import { leastSize } from './layout.ts'
import { Rows } from './Rows.tsx'
import { useUi } from './ui.ts'
import { useCommands } from './useKeys.ts'

/** Says that the window is too small, and waits for a larger window. */
export const TooSmall = (): ReactElement => {
  const { language, size } = useUi()
  useCommands('course', {})
  const text = language.messages.tui.tooSmall({ ...size, leastColumns: leastSize.columns, leastRows: leastSize.rows })
  return (
    <Box width={size.columns} height={size.rows} overflow="hidden">
      <Rows size={size} rows={wrapText(text, size.columns)} />
    </Box>
  )
}
