// This module provides the clipboard, and the keys that a tablet lacks or a browser keeps for itself.

import type { Terminal } from '@xterm/xterm'
import { getElement, onClick, showNotice, translateNotice } from './elements.ts'

const plainKeys: Readonly<Record<string, string>> = {
  Esc: '\x1b',
  Tab: '\t',
  'Ctrl-C': '\x03',
  'Ctrl-W': '\x17',
  'Ctrl-]': '\x1d'
}
const arrows: Readonly<Record<string, string>> = { '↑': 'A', '↓': 'B', '→': 'C', '←': 'D' }

/** Only Chromium has the Keyboard Lock API. In full screen, the API gives the page Ctrl-W, Ctrl-T and Ctrl-N. */
const { keyboard } = navigator as { keyboard?: { lock(): Promise<void> } }

const setUpClipboard = (terminal: Terminal): void => {
  /** The browser has refused this selection of a shell. Safari takes text only during a click or a key press. */
  let waiting: string | undefined
  const write = (text: string, refusal: 'no-clipboard' | 'press-copy'): unknown =>
    navigator.clipboard.writeText(text).then(
      () => {
        if (waiting !== undefined) showNotice('')
        waiting = undefined
      },
      () => {
        waiting = text
        showNotice(translateNotice(refusal))
      }
    )
  const copy = (): void => {
    const text = terminal.hasSelection() ? terminal.getSelection() : waiting
    if (text !== undefined) write(text, 'no-clipboard')
    terminal.clearSelection()
  }
  onClick('copy', copy)
  onClick('paste', () =>
    navigator.clipboard.readText().then(
      (text) => terminal.paste(text),
      () => showNotice(translateNotice('no-clipboard'))
    )
  )
  // tmux sends what the mouse has selected. A desk can write only just after a click or a key, and can never read.
  terminal.parser.registerOscHandler(52, (data) => {
    const encoded = /^\w*;([\w+/]+=*)$/.exec(data)?.[1]
    if (encoded !== undefined && encoded.length % 4 === 0 && navigator.userActivation.isActive) {
      write(new TextDecoder().decode(Uint8Array.from(atob(encoded), (one) => one.charCodeAt(0))), 'press-copy')
    }
    return true
  })
  terminal.attachCustomKeyEventHandler((event) => {
    const key = event.ctrlKey && !event.altKey ? event.key.toLowerCase() : ''
    // The browser pastes by itself. On a Mac it does so with Cmd-V, and Ctrl-V belongs to vim or nano.
    if (key === 'v') return /^(?:Mac|iP)/.test(navigator.platform)
    const isCopy = key === 'c' && (event.shiftKey || terminal.hasSelection())
    // Tab belongs to the terminal, so another key has to lead out of it.
    const isLeaving = event.key === 'F6'
    if (event.type !== 'keydown' || !(isCopy || isLeaving)) return true
    event.preventDefault()
    if (isCopy) copy()
    else getElement('help').focus()
    return false
  })
}

/** @returns a function that applies the button Ctrl to what is typed next */
export const setUpKeys = (terminal: Terminal): ((typed: string) => string) => {
  const buttons = [...getElement('keys').querySelectorAll('button')]
  const control = buttons.find(({ dataset }) => dataset['key'] === 'Ctrl')
  const isControl = (): boolean => control?.getAttribute('aria-pressed') === 'true'
  const setControl = (isOn: boolean): void => control?.setAttribute('aria-pressed', String(isOn))
  setControl(false)
  for (const button of buttons) {
    const name = button.dataset['key'] ?? ''
    button.addEventListener('click', () => {
      const cursor = terminal.modes.applicationCursorKeysMode ? '\x1bO' : '\x1b['
      if (button === control) setControl(!isControl())
      else terminal.input(plainKeys[name] ?? `${cursor}${arrows[name]}`)
      terminal.focus()
    })
  }
  // A click leaves the focus in the terminal, and a tablet's keyboard open.
  for (const id of ['keys', 'tools']) getElement(id).addEventListener('mousedown', (event) => event.preventDefault())
  getElement('full-screen').hidden = !document.fullscreenEnabled
  onClick('full-screen', async () => {
    if (document.fullscreenElement) return document.exitFullscreen()
    await document.documentElement.requestFullscreen()
    await keyboard?.lock()
  })
  setUpClipboard(terminal)
  return (typed) => {
    if (!isControl() || !/^[@-~ ]$/.test(typed)) return typed
    setControl(false)
    return String.fromCharCode(typed.charCodeAt(0) & 0x1f)
  }
}
