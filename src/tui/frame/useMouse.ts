import { useLayoutEffect, useRef } from 'react'
import type { MouseAct } from '../../terminal/mouse.ts'
import { useUi } from './ui.ts'

/** Reports clicks and the wheel while the component shows. */
export const useMouse = (listener: ((act: MouseAct) => void) | undefined): void => {
  const { onMouse } = useUi().keyboard
  const latest = useRef(listener)
  latest.current = listener
  useLayoutEffect(() => onMouse((act) => latest.current?.(act)), [onMouse])
}
