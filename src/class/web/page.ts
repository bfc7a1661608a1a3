// The server has only this page. Its script and its style are in `browser/`.

import type { Locale, Messages } from '../../i18n/messages.ts'
import { html, type Markup } from '../../render/html/markup.ts'

const button = (id: string, label: string, title?: string): Markup =>
  html`<button type="button" id="${id}" title="${title ?? label}" aria-label="${title ?? label}">${label}</button>`

/** A tablet lacks these keys, or a browser keeps them for itself. `browser/keys.ts` knows what each key sends. */
const keys = ['Esc', 'Tab', 'Ctrl', 'Ctrl-C', 'Ctrl-W', 'Ctrl-]', '←', '↓', '↑', '→']

export const renderPage = ({ web: { page: words, notices } }: Messages, locale: Locale): string =>
  html`<!doctype html>
<html lang="${locale}">
<head>
<meta charset="utf-8">
<meta name="viewport" content="width=device-width, initial-scale=1, interactive-widget=resizes-content">
<title>Quorate</title>
<link rel="icon" href="data:,">
<link rel="stylesheet" href="/main.css">
<script type="module" src="/main.js"></script>
</head>
<body data-notices="${JSON.stringify(notices)}">
<header>
<h1>Quorate <span id="name"></span></h1>
<div role="group" aria-label="${words.keys}" id="keys">${keys.map((key) => html`<button type="button" data-key="${key}">${key}</button>`)}</div>
<div role="group" aria-label="${words.tools}" id="tools">${[
    button('copy', words.copy),
    button('paste', words.paste),
    button('smaller', 'A−', words.smaller),
    button('larger', 'A+', words.larger),
    button('theme', '◐', words.theme),
    button('full-screen', words.fullScreen),
    button('files', words.files),
    button('help', words.help),
    button('log-out', words.logOut)
  ]}</div>
</header>
<p id="notice" role="status"><span id="notice-text"></span> ${button('again', words.again)}</p>
<main id="terminal"></main>
<dialog id="file-list" aria-labelledby="files-title"><h2 id="files-title">${words.files}</h2><p>${words.aboutFiles}</p><ul></ul>
<form method="dialog"><button>${words.close}</button></form></dialog>
<dialog id="help-text" aria-labelledby="help-title"><h2 id="help-title">${words.help}</h2>
<p><label><input type="checkbox" id="spoken"> ${words.screenReader}</label></p>
<ul>${words.advice.map((line) => html`<li>${line}</li>`)}</ul>
<form method="dialog"><button>${words.close}</button></form></dialog>
<noscript>${words.needsScript}</noscript>
</body>
</html>
`.text
