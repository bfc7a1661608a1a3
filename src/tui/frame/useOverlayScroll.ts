import { useState } from 'react'
import { findCommand, type UiCommand } from './keys.ts'
import { useUi } from './ui.ts'
import { useEveryKey } from './useKeys.ts'

/** Scrolls a long list in an overlay, which any other key closes. @returns the first row to show, and its limit */
export const useOverlayScroll = (length: number, room: number): { readonly first: number; readonly last: number } => {
  const { setOverlay } = useUi()
  const [scrolled, setScrolled] = useState(0)
  const last = Math.max(0, length - room)
  const first = Math.min(scrolled, last)
  const steps: Readonly<Partial<Record<UiCommand, number>>> = { move: 1, page: room - 1, edge: last }
  useEveryKey((key) => {
    const found = findCommand('lab', key)
    const step = found && steps[found.command]
    if (last === 0 || found === undefined || step === undefined) setOverlay(undefined)
    else setScrolled(Math.max(0, Math.min(first + found.argument * step, last)))
  })
  return { first, last }
}
