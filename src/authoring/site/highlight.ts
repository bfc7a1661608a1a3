// A web page has colours whatever the terminal shows, so the site calls highlight.js itself.

import hljs from 'highlight.js/lib/core'
import bash from 'highlight.js/lib/languages/bash'
import ini from 'highlight.js/lib/languages/ini'
import python from 'highlight.js/lib/languages/python'
import yaml from 'highlight.js/lib/languages/yaml'
import { remember } from '../../base/remember.ts'
import { type Highlighter, type ScopedText, splitScopes } from '../../render/code-colors.ts'

for (const [name, grammar] of Object.entries({ bash, ini, python, yaml })) hljs.registerLanguage(name, grammar)

/** highlight.js escapes only these characters. */
const escaped: Readonly<Record<string, string>> = {
  '&amp;': '&',
  '&lt;': '<',
  '&gt;': '>',
  '&quot;': '"',
  '&#x27;': "'"
}

/** The translations of a lesson have the same code. */
const findScopes = remember(
  ([language, code]: readonly [string, string]): readonly ScopedText[] =>
    splitScopes(hljs.highlight(code, { language }).value, /<span class="(?:hljs-)?([\w-]+)[^"]*">|<\/span>/).map(
      ({ text, scopes }) => ({ text: text.replace(/&#?\w+;/g, (entity) => escaped[entity] ?? entity), scopes })
    ),
  String
)

export const highlightForPage: Highlighter = (language, code) => findScopes([language, code])
