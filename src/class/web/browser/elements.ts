export const getElement = <Kind extends HTMLElement = HTMLElement>(id: string): Kind =>
  document.getElementById(id) as Kind

export const onClick = (id: string, act: () => unknown): void => getElement(id).addEventListener('click', act)

const notices: Readonly<Record<string, string>> = JSON.parse(document.body.dataset['notices'] ?? '{}')

/** Returns a text of the catalogue in the language of the page. */
export const translateNotice = (key: string): string => notices[key] ?? key

/** Shows a notice above the terminal; an empty text removes it. */
export const showNotice = (text: string, offersRetry = false): void => {
  getElement('notice-text').textContent = text
  getElement('notice').classList.toggle('shown', text !== '')
  getElement('again').hidden = !offersRetry
}
