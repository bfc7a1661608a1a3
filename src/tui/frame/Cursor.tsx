import { useCursor } from 'ink'

/** Shows the cursor at a cell of the window. Input methods open there, and screen readers follow it. */
export const Cursor = ({ x, y }: { readonly x: number; readonly y: number }): undefined => {
  useCursor().setCursorPosition({ x, y })
}
