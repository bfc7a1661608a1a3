/** This input comes from the keyboard while a shell has the focus. */
export type ShellInput =
  | { readonly kind: 'keys'; readonly bytes: Buffer }
  /** `isWhole` is false if the end is missing, or if the text was cut off because it is too long. */
  | { readonly kind: 'paste'; readonly text: string; readonly isWhole: boolean }
  /** This input scrolls a page back or forward. */
  | { readonly kind: 'page'; readonly by: -1 | 1 }
  /** The key that leaves the shell was pressed, with `rest` behind it. */
  | { readonly kind: 'leave'; readonly rest: Buffer }

/** These modes of the program in the shell change the meaning of keys. */
export interface KeyModes {
  readonly wantsApplicationKeys: boolean
  /** A program with the whole screen gets the keys for pages itself. */
  readonly isFullScreen: boolean
}

const maxPasteBytes = 1024 * 1024

const pasteEnd = '\u001b[201~'

/** This pattern matches Ctrl-], the start of a paste, arrows, Home, End, and Page Up and Down with or without Shift. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: keys are control characters
const special = /\u001d|\u001b\[(?:200~|[ABCDHF]|[56](?:;2)?~)/g
/** This pattern matches the beginning of such a sequence, which the next bytes may complete. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: keys are control characters
const unfinished = /\u001b(?:\[(?:2(?:00?)?|[56](?:;2?)?)?)?$/

/** This class splits input, however it is cut, into keys, pastes and the UI's own keys. Bytes are held as Latin-1. */
export class KeySplitter {
  #held = ''
  #paste: string | undefined

  /** Names the kind of the unfinished sequence. `flush` returns the sequence when the rest does not come. */
  get waitsFor(): 'nothing' | 'key' | 'paste' {
    if (this.#paste !== undefined) return 'paste'
    return this.#held === '' ? 'nothing' : 'key'
  }

  feed(chunk: Buffer, modes: KeyModes): readonly ShellInput[] {
    const inputs: ShellInput[] = []
    let text = this.#held + chunk.toString('latin1')
    this.#held = ''
    let keys = ''
    const endKeys = (): void => {
      if (keys !== '') inputs.push({ kind: 'keys', bytes: Buffer.from(keys, 'latin1') })
      keys = ''
    }
    while (text !== '') {
      if (this.#paste !== undefined) {
        text = this.#collect(text, inputs)
        continue
      }
      special.lastIndex = 0
      const found = special.exec(text)
      if (found === null) {
        const cut = unfinished.exec(text)?.index ?? text.length
        keys += text.slice(0, cut)
        this.#held = text.slice(cut)
        break
      }
      const [key] = found
      keys += text.slice(0, found.index)
      text = text.slice(found.index + key.length)
      if (key === '\u001d') {
        endKeys()
        inputs.push({ kind: 'leave', rest: Buffer.from(text, 'latin1') })
        return inputs
      }
      if (key === '\u001b[200~') {
        endKeys()
        this.#paste = ''
      } else if (!key.endsWith('~')) {
        keys += modes.wantsApplicationKeys ? key.replace('[', 'O') : key
      } else if (modes.isFullScreen && !key.includes(';')) {
        keys += key
      } else {
        endKeys()
        inputs.push({ kind: 'page', by: key.startsWith('\u001b[5') ? -1 : 1 })
      }
    }
    endKeys()
    return inputs
  }

  /** Returns an unfinished key or paste as it is. */
  flush(): readonly ShellInput[] {
    const [held, paste] = [this.#held, this.#paste]
    this.#held = ''
    this.#paste = undefined
    if (paste !== undefined) return pasted(paste, false)
    return held === '' ? [] : [{ kind: 'keys', bytes: Buffer.from(held, 'latin1') }]
  }

  /** Takes the text of the paste, and returns the input behind the paste. */
  #collect(text: string, inputs: ShellInput[]): string {
    const before = this.#paste ?? ''
    const all = before + text
    const end = all.indexOf(pasteEnd, Math.max(0, before.length - pasteEnd.length))
    if (end === -1) {
      // Enough of a text that is too long is kept to find its end, and to know that it was too long.
      this.#paste =
        all.length <= 2 * maxPasteBytes ? all : all.slice(0, maxPasteBytes + 1) + all.slice(-pasteEnd.length)
      return ''
    }
    this.#paste = undefined
    inputs.push(...pasted(all.slice(0, end), end <= maxPasteBytes))
    return all.slice(end + pasteEnd.length)
  }
}

const pasted = (bytes: string, isWhole: boolean): readonly ShellInput[] =>
  bytes === ''
    ? []
    : [{ kind: 'paste', text: Buffer.from(bytes.slice(0, maxPasteBytes), 'latin1').toString(), isWhole }]
