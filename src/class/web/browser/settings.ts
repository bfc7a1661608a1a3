// The browser remembers the font size, the colours and the mode for screen readers.

import type { Terminal } from '@xterm/xterm'
import { getElement, onClick, showNotice, translateNotice } from './elements.ts'

/** A browser may forbid storage. The settings then last until the next reload. */
const stored = (name: string, value?: string): string | undefined => {
  try {
    if (value !== undefined) localStorage.setItem(name, value)
    return localStorage.getItem(name) ?? undefined
  } catch {
    return value
  }
}

const themes = {
  dark: { background: '#14161a', foreground: '#e4e6ea', cursor: '#e4e6ea', selectionBackground: '#4a6fa580' },
  light: { background: '#ffffff', foreground: '#1d2025', cursor: '#1d2025', selectionBackground: '#4a6fa550' }
}

/** The UI needs 60 columns of about 0.6 em, and a margin. A narrow window gets a font in which they fit. */
const minWidthInEm = 40

const prefersDark = matchMedia('(prefers-color-scheme: dark)')

export const setUpSettings = (terminal: Terminal, fit: () => void): void => {
  let isDark = false
  const setTheme = (name = stored('theme')): void => {
    isDark = name === undefined ? prefersDark.matches : name === 'dark'
    terminal.options.theme = themes[isDark ? 'dark' : 'light']
    document.documentElement.dataset['theme'] = isDark ? 'dark' : 'light'
  }
  setTheme()
  prefersDark.addEventListener('change', () => setTheme())
  onClick('theme', () => setTheme(stored('theme', isDark ? 'light' : 'dark')))

  let fittedWidth = 0
  /** A phone's keyboard changes only the height, and must not take back a font that the learner has just enlarged. */
  const fitFont = (): void => {
    if (innerWidth === fittedWidth) return
    fittedWidth = innerWidth
    const chosenSize = Number(stored('font-size')) || 15
    terminal.options.fontSize = Math.max(8, Math.min(chosenSize, Math.floor(innerWidth / minWidthInEm)))
    fit()
  }
  fitFont()
  addEventListener('resize', fitFont)
  const changeFont = (by: number): void => {
    terminal.options.fontSize = Math.min(32, Math.max(8, (terminal.options.fontSize ?? 0) + by))
    stored('font-size', String(terminal.options.fontSize))
    fit()
  }
  onClick('smaller', () => changeFont(-1))
  onClick('larger', () => changeFont(1))

  const spoken = getElement<HTMLInputElement>('spoken')
  spoken.checked = stored('spoken') === 'true'
  terminal.options.screenReaderMode = spoken.checked
  spoken.addEventListener('change', () => {
    terminal.options.screenReaderMode = spoken.checked
    stored('spoken', String(spoken.checked))
    showNotice(spoken.checked ? translateNotice('spoken') : '')
  })
}
