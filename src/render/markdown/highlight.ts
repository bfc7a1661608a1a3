// This module colours code, for the terminal and for web pages.

import bash from 'highlight.js/lib/languages/bash'
import ini from 'highlight.js/lib/languages/ini'
import python from 'highlight.js/lib/languages/python'
import yaml from 'highlight.js/lib/languages/yaml'
import { createLowlight } from 'lowlight'
import { remember } from '../../base/remember.ts'
import type { Tone } from '../terminal/paint.ts'
import type { Highlight } from './piece.ts'

const lowlight = createLowlight({ bash, ini, python, yaml })

/**
 * These scopes of highlight.js get tones. The other scopes are often wrong: highlight.js takes `enable` in
 * `systemctl enable` for a shell builtin, and an IP address for several numbers.
 */
const tonesOf: Readonly<Record<string, readonly Tone[] | undefined>> = {
  comment: ['quiet'],
  meta: ['quiet'],
  string: ['literal'],
  keyword: ['keyword'],
  variable: ['keyword'],
  attr: ['accent'],
  section: ['strong']
}

/** Longer code is not highlighted, because for some texts the time grows with the square of the length. */
const maxLength = 8000

interface Scoped {
  readonly text: string
  readonly scope: string
}

type Node = ReturnType<typeof lowlight.highlight>['children'][number]

/** Lists the texts of a tree, each with its innermost scope. A word such as `TODO` stays part of its comment. */
const flattenNode = (node: Node, scope: string): readonly Scoped[] => {
  if (node.type !== 'element') return node.type === 'text' ? [{ text: node.value, scope }] : []
  const own = /^hljs-(\w+)/.exec(String(node.properties['className']))?.[1] ?? ''
  const inner = node.children.flatMap((child) => flattenNode(child, own))
  return own === 'comment' ? [{ text: inner.map(({ text }) => text).join(''), scope: own }] : inner
}

/** The translations of a lesson have the same code, and the UI draws a block again at each width. */
const findScopes = remember(
  ([language, code]: readonly [string, string]): readonly Scoped[] =>
    lowlight.highlight(language, code).children.flatMap((node) => flattenNode(node, '')),
  String
)

/** A file shows its language in its first line, or in the first line after its comments. */
const guessLanguage = (file: string): string => {
  if (/^#!.*python|^(?:#.*\n|\s)*(?:import|from) \w/.test(file)) return 'python'
  if (/^#!.*sh\b/.test(file)) return 'bash'
  return /^(?:#.*\n|\s)*(?:---\s|[\w-]+:(?:\s|$))/.test(file) ? 'yaml' : 'ini'
}

/** This pattern captures the word that ends a here-document, and the document. */
const hereDocument = /(?<=<<-? ?['"]?([A-Z]+)\b.*\n)([\s\S]*?\n)(?=\1$)/m

/** A here-document is a file in a language of its own. */
const findScopesInShell = (code: string): readonly Scoped[] =>
  code.split(hereDocument).flatMap((part, index) => {
    if (index % 3 === 1) return []
    return findScopes([index % 3 === 0 ? 'bash' : guessLanguage(part), part])
  })

/** Splits code into pieces, and joins neighbours of the same tones. */
export const highlight: Highlight = (code, kind, plain) => {
  const isShell = kind === 'sh' || kind === 'host'
  if (code.length > maxLength || (!isShell && kind !== 'file')) return [{ text: code, tones: plain }]
  const pieces: { text: string; readonly tones: readonly Tone[] }[] = []
  for (const { text, scope } of isShell ? findScopesInShell(code) : findScopes([guessLanguage(code), code])) {
    const last = pieces.at(-1)
    // No comment begins within a word, as in `a#b` in a shell or `a;b` in a file.
    const isInWord = scope === 'comment' && /\S$/.test(last?.text ?? '')
    const tones = (isInWord ? undefined : tonesOf[scope]) ?? plain
    if (last?.tones === tones) last.text += text
    else pieces.push({ text, tones })
  }
  return pieces
}
