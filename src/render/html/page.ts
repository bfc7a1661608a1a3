// All pages share the frame and the style of this module.

import { html, Markup } from './markup.ts'

/** This style works for phones, dark mode and paper, and loads nothing. */
export const commonStyle = `
:root { color-scheme: light dark; --good: #1a7f37; --bad: #c62828; --warning: #9a6700; --quiet: #6b7280; --line: #8884; }
@media (prefers-color-scheme: dark) { :root { --good: #57c46f; --bad: #ff7b72; --warning: #e3b341; --quiet: #9aa4b2; } }
* { box-sizing: border-box; }
body { font: 16px/1.5 system-ui, "Noto Sans CJK SC", "PingFang SC", "Microsoft YaHei", sans-serif; margin: 0 auto; max-width: 60rem; padding: 1rem; overflow-wrap: anywhere; }
body:has(.credits) { max-width: 72rem; } body:has(.credits th:nth-child(10)) { max-width: 110rem; }
section > h3 { font-size: 1rem; margin: 1.25rem 0 .25rem; } small { font-size: .8rem; }
.why { margin-inline-start: 7.25rem; font-size: .9rem; } .why dl { margin: .25rem 0; grid-template-columns: 3.5rem 1fr; } .why p { margin: .25rem 0; }
.task { margin: .75rem 0; padding: 0 .75rem .5rem; border: 1px solid var(--line); border-radius: .4rem; } .task h4 { margin: .6rem 0 .25rem; } .task > p { margin: .6rem 0 .15rem; }
.task li:last-child { border: 0; } .shared { margin: 0; padding: 0; font-size: .9rem; color: var(--quiet); } .shared > li { padding: .15rem 0; } .shared > li::before { content: "•"; } .steps > li { margin: .6rem 0; }
.what > .quiet { display: block; font-size: .85rem; }
.credits a { text-decoration: none; } .credits a:hover { text-decoration: underline; }
.counts { display: flex; flex-wrap: wrap; gap: .5rem; align-items: start; } .counts > div { min-width: 6.5rem; padding: .4rem .75rem; border: 1px solid var(--line); border-radius: .4rem; }
.counts dd, .counts summary { font-size: 1.25rem; } .counts details { margin: 0; }
h1 { font-size: 1.5rem; line-height: 1.25; margin: 0 0 .5rem; }
h2 { font-size: 1.15rem; margin: 2rem 0 .5rem; padding-top: .5rem; border-top: 1px solid var(--line); }
dl { display: grid; grid-template-columns: max-content 1fr; gap: 0 1rem; margin: 0 0 1rem; }
dt { color: var(--quiet); } dd { margin: 0; }
.sum { margin: .5rem 0 0; font-size: 1.25rem; font-weight: 600; }
progress { width: 100%; height: .6rem; accent-color: var(--good); } progress.bad { accent-color: var(--bad); }
ul.items { list-style: none; margin: 0; padding: 0; }
ul.items > li { padding: .4rem 0; border-bottom: 1px solid var(--line); }
.row { display: flex; gap: .75rem; align-items: baseline; }
.row > .what { flex: 1; } .row > .credit { white-space: nowrap; font-variant-numeric: tabular-nums; }
.mark { flex: none; min-width: 6.5rem; font-size: .85rem; font-weight: 600; }
.good { color: var(--good); } .bad { color: var(--bad); } .warning { color: var(--warning); } .quiet, .less { color: var(--quiet); }
.less { font-size: .9rem; margin: 0; }
details { margin: .25rem 0 0; } summary { cursor: pointer; font-size: .9rem; }
.listing { display: grid; grid-template-columns: max-content 1fr; gap: 0 .75rem; white-space: pre-wrap; }
.listing > span { text-align: end; } .listing > samp { font: inherit; } .aside { color: var(--quiet); }
pre, .listing { margin: .25rem 0; padding: .5rem; border: 1px solid var(--line); border-radius: .25rem; overflow-x: auto; font: .8rem/1.4 ui-monospace, monospace; }
.scroll { overflow-x: auto; }
table { border-collapse: collapse; font-variant-numeric: tabular-nums; }
th, td { padding: .25rem .5rem; border-bottom: 1px solid var(--line); text-align: start; vertical-align: top; }
td:first-child, th:first-child { min-width: 8rem; max-width: min(24rem, 40vw); overflow-wrap: anywhere; position: sticky; left: 0; background: Canvas; }
td.number, th.number { text-align: end; } td.number, td.state { white-space: nowrap; }
th { overflow-wrap: normal; }
td { overflow-wrap: normal; } td i, .names i { display: inline-block; max-width: 100%; font-style: normal; color: var(--quiet); }
code { font: .9em ui-monospace, monospace; }
summary > .row { display: inline-flex; width: calc(100% - 1.5rem); font-size: 1rem; }
ul.names { columns: 14rem; margin: .25rem 0 .5rem; padding-inline-start: 1.25rem; font-size: .9rem; }
ul.tight > li { padding: 0; border: 0; } .tight summary { display: flex; align-items: center; gap: .75rem; } .tight summary > .row { flex: none; width: 10rem; } .tight .what { white-space: nowrap; }
.long { max-height: 90vh; } .long th { position: sticky; top: 0; background: Canvas; vertical-align: bottom; z-index: 1; } .long th:first-child { z-index: 2; }
.credits { width: 100%; } .credits td:is(:nth-child(2), :nth-child(n + 5)) { text-align: end; } .credits td:nth-child(3), .credits small { white-space: nowrap; }
.credits td:first-child { width: 16rem; } .credits td:nth-child(4) { min-width: 14rem; font-size: .85rem; } .credits th { font-size: .85rem; }
.signs td + td, .signs th i { font: .85rem/1.5 ui-monospace, monospace; letter-spacing: .4em; white-space: nowrap; } .signs em { font-style: normal; font-weight: 600; color: var(--bad); }
.signs th { white-space: nowrap; } .signs th i { display: inline-block; width: calc(1ch + .4em); letter-spacing: 0; writing-mode: vertical-rl; text-orientation: mixed; }
@media screen and (max-width: 36rem) { .why { margin: 0; } .why dl { display: block; } .row:has(.mark) { flex-wrap: wrap; row-gap: 0; } .mark { width: 100%; } }
@media print {
  :root:has(.items) { font-size: 12px; } body { font-size: 1rem; padding: 0; } a { color: inherit; text-decoration: none; }
  .scroll { overflow: visible; max-height: none; } th, td { position: static !important; } .screen { display: none; }
  .credits td:first-child { min-width: 14rem; }
  tr, ul.items > li, .tight { break-inside: avoid; } h2, h3, h4, h2 + p { break-after: avoid; }
  body:has(.credits th:nth-child(10)) { page: wide; } .credits:has(th:nth-child(14)) { zoom: .75; }
}
@page { margin: 15mm; } @page wide { size: landscape; }
`

/**
 * Renders a whole page. In case a text is untrusted, the security policy forbids inline scripts and other hosts.
 * @param head loads the files beside a page of the site. Every other page is one file, and may load nothing.
 */
export const renderDocumentPage = (title: string, locale: string, body: Markup, head?: Markup): string => {
  // Some browsers do not count a file in the same folder as 'self'.
  const own = new Markup(head ? "'self' file:" : "'none'")
  return html`<!doctype html>
<html lang="${locale}">
<head>
<meta charset="utf-8">
<meta http-equiv="Content-Security-Policy" content="default-src 'none'; script-src ${own}; style-src 'unsafe-inline'${head && html` ${own}`}; img-src data:; base-uri 'none'; form-action ${own}">
<meta name="viewport" content="width=device-width, initial-scale=1">
<meta name="referrer" content="no-referrer">
<title>${title}</title>
${head ?? html`<style>${new Markup(commonStyle)}</style>`}
</head>
<body>
${body}
</body>
</html>
`.text
}

export const formatTime = (at: string, locale: string, timeZone?: string): string =>
  new Date(at).toLocaleString(locale, {
    year: 'numeric',
    month: 'long',
    day: 'numeric',
    hour: '2-digit',
    minute: '2-digit',
    timeZoneName: 'short',
    timeZone
  })
