import { FitAddon } from '@xterm/addon-fit'
import { Unicode11Addon } from '@xterm/addon-unicode11'
import { WebLinksAddon } from '@xterm/addon-web-links'
import { Terminal } from '@xterm/xterm'
import { Connection } from './connection.ts'
import { getElement, onClick, showNotice, translateNotice } from './elements.ts'
import { setUpKeys } from './keys.ts'
import { setUpSettings } from './settings.ts'

// This step comes first, so that the link stays neither in the address bar nor in the browser's history.
const secret = location.hash.slice(1)
history.replaceState(null, '', '/')
addEventListener('hashchange', () => location.reload())

const openLink = (_event: MouseEvent, address: string): void => {
  if (/^https?:\/\//.test(address)) open(address, '_blank', 'noopener,noreferrer')
}

const terminal = new Terminal({
  allowProposedApi: true,
  fontFamily: 'ui-monospace, Menlo, Consolas, "DejaVu Sans Mono", "Noto Sans Mono", "Noto Sans Mono CJK SC", monospace',
  linkHandler: { activate: openLink },
  macOptionClickForcesSelection: true,
  // Programs choose their colours when they start, and the background can change later.
  minimumContrastRatio: 4.5,
  scrollback: 0
})
const fitting = new FitAddon()
for (const addon of [fitting, new Unicode11Addon(), new WebLinksAddon(openLink)]) terminal.loadAddon(addon)
terminal.unicode.activeVersion = '11'
setUpSettings(terminal, () => fitting.fit())
terminal.open(getElement('terminal'))
fitting.fit()
new ResizeObserver(() => fitting.fit()).observe(getElement('terminal'))
terminal.focus()

const connection = new Connection(terminal)
const applyControl = setUpKeys(terminal)
terminal.onData((typed) => connection.send(new TextEncoder().encode(applyControl(typed))))
terminal.onBinary((bytes) => connection.send(Uint8Array.from(bytes, (one) => one.charCodeAt(0))))
addEventListener('beforeunload', (event) => connection.isOpen && event.preventDefault())

/** The page fetches the file itself, so that it can show the reason for a refusal. */
const download = async (name: string): Promise<void> => {
  const response = await fetch(`/files?${new URLSearchParams({ name })}`).catch(() => undefined)
  const file = response?.ok ? await response.blob().catch(() => undefined) : undefined
  getElement<HTMLDialogElement>('file-list').close()
  if (file === undefined) return showNotice(response?.ok === false ? await response.text() : translateNotice('lost'))
  const href = URL.createObjectURL(file)
  Object.assign(document.createElement('a'), { href, download: name }).click()
  URL.revokeObjectURL(href)
}

const showFiles = async (): Promise<void> => {
  const response = await fetch('/files').catch(() => undefined)
  const body = (await response?.text()) ?? translateNotice('lost')
  if (!response?.ok) return showNotice(body)
  const items = body
    .split('\0')
    .slice(0, -1)
    .map((name) => {
      const button = Object.assign(document.createElement('button'), { textContent: name })
      button.addEventListener('click', () => void download(name))
      const item = document.createElement('li')
      item.append(button)
      return item
    })
  const dialog = getElement<HTMLDialogElement>('file-list')
  dialog.querySelector('ul')?.replaceChildren(...items)
  dialog.showModal()
}

onClick('files', showFiles)
onClick('help', () => getElement<HTMLDialogElement>('help-text').showModal())
for (const id of ['file-list', 'help-text']) getElement(id).addEventListener('close', () => terminal.focus())
onClick('again', () => {
  terminal.focus()
  return connection.open()
})
onClick('log-out', async () => {
  connection.close(translateNotice('logged-out'))
  terminal.reset()
  getElement('name').textContent = ''
  await fetch('/login', { method: 'DELETE' }).catch(() => showNotice(translateNotice('lost')))
})

const logIn = async (): Promise<void> => {
  showNotice(translateNotice('connecting'))
  const response = secret === '' ? undefined : await fetch('/login', { method: 'POST', body: secret })
  if (response?.ok === false) showNotice(await response.text())
  else await connection.open()
}
logIn().catch(() => showNotice(translateNotice('no-link')))
