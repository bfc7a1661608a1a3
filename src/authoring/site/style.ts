// The styles of lessons and of the site work for phones, dark mode and paper.

/** Code and diagrams scroll sideways, because wrapped code is indented wrongly and a small diagram cannot be read. */
export const lessonStyle = `
:root { --link: light-dark(#0b57d0, #8ab4f8); --panel: light-dark(#f5f7f9, #1d2127); }
body { max-width: 48rem; line-height: 1.6; } a { color: var(--link); } img { max-width: 100%; }
h1 { margin: 1rem 0 .75rem; font-size: 1.75rem; } ol, ul { padding-inline-start: 1.75rem; } ul.choices { list-style: none; padding-inline-start: .5rem; }
figure { margin: 1rem 0; container-type: inline-size; } figcaption { font-size: .8rem; color: var(--quiet); }
pre {
  --size: .82rem; padding: .65rem .75rem; font-size: var(--size); line-height: 1.45; border-radius: .4rem;
  background: linear-gradient(to left, var(--panel) 50%, transparent) right / 3rem 100% no-repeat local, linear-gradient(to left, #8888, transparent) right / .75rem 100% no-repeat var(--panel);
}
pre.output, .left-out { border-style: dashed; } pre.hint { border-color: var(--good); }
pre .keyword { color: light-dark(#8250df, #d2a8ff); } pre .literal { color: light-dark(#116329, #7ee787); } pre .accent { color: light-dark(#0550ae, #79c0ff); } pre .strong { font-weight: 600; }
pre.diagram { font-size: clamp(.72rem, (100cqw - 1.75rem) / (var(--columns) * .61), var(--size)); }
pre.diagram i { display: inline-block; width: 2ch; font-style: normal; text-align: center; }
.left-out { margin: .25rem 0; padding: .5rem .75rem; border: 1px dashed var(--quiet); border-radius: .4rem; font-size: .9rem; color: var(--quiet); }
.gap { background: light-dark(#ffdf5d, #7a5c00); border-radius: .2rem; } ins { text-decoration: none; font-weight: bold; background: #2da44e33; }
mark { color: inherit; background: none; text-decoration: underline dotted var(--quiet); text-underline-offset: .2em; }
blockquote { margin: 1rem 0; padding-inline-start: 1rem; border-inline-start: 3px solid var(--line); }
code { padding: .1em .25em; border-radius: .25rem; background: #8882; } code.short { white-space: nowrap; }
table { display: block; overflow-x: auto; } td:first-child, th:first-child { position: static; min-width: 0; }
@page { margin: 18mm 16mm; @bottom-center { content: counter(page); font: 9pt sans-serif; } }
@media print {
  body { font-size: 10.5pt; padding: 0; } table { display: table; } a { color: inherit; text-decoration: none; } code { padding: 0; }
  pre { --size: 8.5pt; white-space: pre-wrap; background: none; } pre.diagram { white-space: pre; font-size: min(var(--size), (100cqw - 1.75rem) / (var(--columns) * .61)); }
  ins { print-color-adjust: exact; }
  figure, tr { break-inside: avoid; } h2, h3, p:has(+ figure) { break-after: avoid; }
}
`

/** On a wide screen, the contents stand beside the text. On a phone they are a popover, which needs no script. */
export const siteStyle = `
:root { --bar: 3.25rem; } main, main * { scroll-margin-top: calc(var(--bar) + .75rem); }
body { max-width: none; padding: 0; } main { max-width: 50rem; margin: 0 auto; padding: 1rem 1rem 3rem; }
button, input { font: inherit; color: inherit; padding: .3rem .6rem; border: 1px solid var(--line); border-radius: .4rem; background: var(--panel); }
button { cursor: pointer; } button:disabled { opacity: .4; cursor: default; }
header { position: sticky; top: 0; z-index: 2; display: flex; align-items: center; gap: .6rem; height: var(--bar); padding: 0 1rem; border-bottom: 1px solid var(--line); background: Canvas; font-size: .9rem; white-space: nowrap; }
header form { flex: 1; min-width: 0; } header input { width: 100%; font-size: 1rem; } header .course { display: none; } header a { padding: .5rem 0; }
header b { font-size: .75rem; line-height: 1.1; white-space: normal; overflow-wrap: normal; word-break: keep-all; flex: 0 1 min-content; }
.course { color: inherit; font-weight: 600; text-decoration: none; } .skip:not(:focus) { position: absolute; clip-path: inset(50%); }
#contents { inset: var(--bar) auto 0 0; width: min(20rem, 88vw); height: auto; margin: 0; padding: .75rem 1rem 2rem; border: 0; border-inline-end: 1px solid var(--line); overscroll-behavior: contain; font-size: .9rem; line-height: 1.35; }
#contents::backdrop { top: var(--bar); background: #0007; }
#contents :is(a, b) { display: block; padding: .35rem .5rem; border-radius: .3rem; color: inherit; text-decoration: none; } #contents a:hover { background: var(--panel); }
#contents ul, #contents li:not([value]) { list-style: none; } #contents > ul > li { display: block; } #contents ul { margin: 0; padding: 0; } #contents ol { margin-bottom: .5rem; padding-inline-start: 2.1rem; }
#contents ol ul { padding-inline-start: .75rem; font-size: .95em; } #contents ::marker, #contents ol ul { color: var(--quiet); }
#contents a[aria-current] { color: var(--link); background: color-mix(in srgb, var(--link) 12%, transparent); font-weight: 600; }
@media screen and (min-width: 62rem) {
  body { padding-inline-start: 20rem; } header { margin-inline-start: -20rem; gap: 1.25rem; } header form { flex: 0 1 20rem; } header b { flex: none; font-size: inherit; }
  header .course { display: block; flex: 1; overflow: hidden; text-overflow: ellipsis; font-size: 1rem; } #contents { display: block; } header button, #contents > .course { display: none; }
}
aside { margin: .5rem 0; padding: .4rem .75rem; border-radius: .4rem; background: var(--panel); font-size: .82rem; color: var(--quiet); }
figcaption:has(button) { display: flex; justify-content: space-between; align-items: end; gap: .5rem; } figcaption button { flex: none; margin-inline-start: auto; padding: .15rem .6rem; }
.fold { margin: 1rem 0; padding: 0 .75rem; border: 1px solid var(--line); border-radius: .4rem; } .fold > summary { padding: .5rem 0; font-size: 1rem; color: var(--link); }
.variants { margin: 1rem 0; } [data-variant] { display: flow-root; padding-inline-start: .75rem; border-inline-start: 3px solid var(--line); } [data-variant][hidden] { display: none; }
.variants > button { margin: 0 .35rem .25rem 0; } .variants > [aria-pressed=true] { background: var(--link); color: Canvas; } @media screen { .variants > button ~ div > p:first-child { display: none; } }
footer { display: grid; grid-template-columns: 1fr 1fr; gap: .75rem; margin-top: 2.5rem; } footer small { display: block; color: var(--quiet); }
footer a { padding: .6rem .75rem; border: 1px solid var(--line); border-radius: .4rem; text-decoration: none; line-height: 1.35; } footer [rel=next] { grid-column: 2; text-align: end; }
:is(.labs, #results) > li { padding: .6rem 0; border-bottom: 1px solid var(--line); break-inside: avoid; } :is(.labs, #results) p { margin: .15rem 0; } :is(.labs, #results) > li > a { font-weight: 600; }
.labs { padding-inline-start: 2.25rem; } #results { list-style: none; padding: 0; } #results p { font-size: .9rem; }
.terms { display: block; } .terms dt { margin-top: 1.25rem; color: inherit; font-weight: 600; } .terms dt:target { color: var(--link); } .terms p { margin: .15rem 0; }
li > blockquote { margin: .25rem 0 .75rem; font-size: .9em; } li > p { margin: .25rem 0; }
ul.mistakes { list-style: none; padding: 0; } .mistakes > li { margin: .75rem 0; padding-inline-start: 1.2em; break-inside: avoid; } .mistakes > li > b { margin-inline-start: -1.2em; font-weight: 600; }
.overview li > a { font-style: italic; } .overview h2 { margin: 1rem 0 .25rem; } .overview :is(p, ul, ol) { margin-block: .25rem; }
.scene { margin: 1.25rem 0; padding: .75rem; border: 1px solid var(--line); border-radius: .6rem; background: var(--panel); container-type: inline-size; line-height: 1.4; }
.scene { scroll-margin-top: 3.5rem; } .goal, .users { margin: .5rem 0; font-weight: 600; } .users, .way { text-align: center; } .sentence { min-height: 4.2em; margin: .6rem 0; } .scene .warning { color: color-mix(in srgb, darkorange 70%, CanvasText); }
.users { margin-bottom: 0; } .way { margin: 0; } .way::before { content: ""; display: block; width: 2px; height: .6rem; margin: 0 auto; background: var(--quiet); }
.nodes { display: flex; flex-wrap: wrap; justify-content: center; gap: .9rem .3rem; margin-top: 1rem; }
.cut { flex-basis: 100%; margin: -.5rem 0 -.2rem; color: var(--bad); font-size: .85rem; text-align: center; }
.scene .node { position: relative; display: flex; flex-direction: column; justify-content: center; flex: 0 1 4.6rem; min-height: 4.2rem; padding: .5rem 0 .2rem; border: 1px solid var(--quiet); border-radius: .35rem; background: Canvas; color: CanvasText; text-align: center; font-size: .75rem; white-space: nowrap; }
.scene .node.bad { border: 1px dashed var(--bad); background: color-mix(in srgb, var(--bad) 12%, Canvas); } .node .bad { font-weight: 600; }
.scene .vip { padding: 0 .4rem; border-radius: .6rem; background: var(--link); color: Canvas; } .scene .vip.bad { background: var(--bad); } .node .vip { position: absolute; top: -.6rem; align-self: center; }
@container (min-width: 38rem) { .nodes { flex-wrap: nowrap; } .scene .node { flex-basis: 9rem; } .cut { flex: none; align-self: center; margin: 0; writing-mode: vertical-rl; } }
.evidence { margin: .4rem 0; font-family: monospace; font-size: .75rem; white-space: pre-wrap; } .evidence .less { font-size: inherit; }
.requests { display: flex; align-items: center; gap: 2px; margin: .4rem 0; } .requests span { margin-right: .4rem; } .requests i { flex: 0 1 2rem; min-width: 0; height: 1rem; overflow: hidden; font-style: normal; line-height: 1rem; text-align: center; } .requests i.good { background: currentColor; } .requests .now { outline: 2px solid CanvasText; }
.time { display: flex; justify-content: space-between; align-items: center; gap: .5rem; font-size: .9rem; } .time [data-by="1"][aria-disabled=false] { background: var(--link); color: Canvas; } .time [aria-disabled=true] { opacity: .5; }
.menu { display: grid; grid-template-columns: repeat(auto-fill, minmax(9.5rem, 1fr)); grid-auto-flow: dense; gap: .35rem; margin-top: .6rem; font-size: .9rem; }
.scene button { min-height: 2.5rem; background: Canvas; line-height: 1.2; } .menu [aria-expanded]::after { content: "\\a0▾"; } .menu [aria-expanded=true] { border-color: var(--link); color: var(--link); }
.menu > div { grid-column: 1 / -1; display: flex; flex-wrap: wrap; gap: .35rem; padding: .35rem; border: 1px solid var(--link); border-radius: .4rem; } .menu > div > button { flex: auto; }
@media print {
  header > :not(b), footer, figcaption button, .variants > button, .time, .menu { display: none; } header { position: static; height: auto; padding: 0; border: 0; } header b { flex: none; } main { max-width: none; padding: 0; }
  .fold::details-content { content-visibility: visible; } h1 { margin-top: .5rem; }
  .overview { font-size: 9pt; line-height: 1.3; } .overview h1 { font-size: 14pt; } .overview h2 { font-size: 10.5pt; margin-top: .5rem; padding-top: .25rem; }
  .overview .less { font-size: inherit; } .overview .mistakes > li { margin: .25rem 0; }
  figure:has(pre.file) { break-inside: auto; }
}
`
