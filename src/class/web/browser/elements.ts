export const element = <Kind extends HTMLElement = HTMLElement>(id: string): Kind => document.getElementById(id) as Kind

export const onClick = (id: string, act: () => unknown): void => element(id).addEventListener('click', act)

const notices: Readonly<Record<string, string>> = JSON.parse(document.body.dataset['notices'] ?? '{}')

/** Returns a text of the catalogue in the language of the page. */
export const translate = (key: string): string => notices[key] ?? key

/** Shows a notice above the terminal; an empty text removes it. */
export const tell = (text: string, offersRetry = false): void => {
  element('notice-text').textContent = text
  element('notice').classList.toggle('shown', text !== '')
  element('again').hidden = !offersRetry
}
