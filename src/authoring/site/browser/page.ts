// This module is the script of the site. Each page has its whole text without this script.

import type { Language } from '../../../i18n/messages.ts'
import { playScene } from './player.ts'
import { offerSearch } from './search.ts'
import { offerVariants } from './variants.ts'

/** For this many milliseconds, a button says that it has copied its code. */
const confirmationMs = 2000

const addCopyButton = (code: HTMLElement, { messages: { site: words } }: Language): void => {
  const button = Object.assign(document.createElement('button'), { textContent: words.copy, ariaLive: 'polite' })
  button.onclick = async () => {
    try {
      await navigator.clipboard.writeText(code.textContent)
    } catch {
      // A page from a plain HTTP server has no clipboard, but the browser still copies a selection.
      getSelection()?.selectAllChildren(code)
      if (!document.execCommand('copy')) return
    }
    button.textContent = words.copied
    setTimeout(() => Object.assign(button, { textContent: words.copy }), confirmationMs)
  }
  code.previousElementSibling?.append(button)
}

/** Each language has the same ids, so the link to the other language can point to the first id in sight. */
const keepPlace = (link: HTMLAnchorElement): void => {
  const places = [...document.querySelectorAll('main [id]')].filter((place) => place.checkVisibility())
  const inSight = places.find((place) => place.getBoundingClientRect().top >= 0)
  const isNear = inSight !== undefined && inSight.getBoundingClientRect().top < innerHeight
  const place = isNear ? inSight : places.findLast((other) => other.getBoundingClientRect().top < 0)
  link.hash = scrollY > 0 && place ? place.id : ''
  link.search = location.search
}

export const enhancePage = (language: Language): void => {
  for (const code of document.querySelectorAll<HTMLElement>('pre:is(.sh, .host, .file)')) addCopyButton(code, language)
  for (const scene of document.querySelectorAll<HTMLElement>('[data-scene]')) playScene(scene, language)
  for (const link of document.querySelectorAll<HTMLAnchorElement>('header [hreflang]'))
    link.onclick = () => keepPlace(link)
  offerSearch(language)
  offerVariants()
  const contents = document.querySelector<HTMLElement>('#contents')
  if (contents === null) return
  const showOpenPage = (): void => {
    contents.scrollTop = (contents.querySelector<HTMLElement>('[aria-current]')?.offsetTop ?? 0) - innerHeight / 2
  }
  showOpenPage()
  contents.ontoggle = showOpenPage
  // On a phone, the contents would still cover a heading of the same page.
  addEventListener('hashchange', () => contents.togglePopover(false))
}
