// This module turns the variants of a step, such as crmsh and pcs, into tabs. One choice holds for all pages.

const storageKey = 'quorate-variant'

/** A browser may refuse its storage, and the choice then holds for this page only. */
const useStorage = (use: (storage: Storage) => unknown): unknown => {
  try {
    return use(localStorage)
  } catch {
    return undefined
  }
}

export const offerVariants = (): void => {
  const steps = [...document.querySelectorAll('.variants')].map((step) => {
    const tabs = [...step.querySelectorAll<HTMLElement>('[data-variant]')].map((panel) => {
      const name = panel.dataset['variant'] ?? ''
      return { name, panel, button: Object.assign(document.createElement('button'), { textContent: name }) }
    })
    step.prepend(...tabs.map(({ button }) => button))
    return tabs
  })
  const showVariant = (chosen: unknown): void => {
    for (const tabs of steps) {
      const shown = tabs.find(({ name }) => name === chosen) ?? tabs[0]
      for (const tab of tabs) [tab.panel.hidden, tab.button.ariaPressed] = [tab !== shown, String(tab === shown)]
    }
  }
  for (const { name, button } of steps.flat())
    button.onclick = () => {
      const { top } = button.getBoundingClientRect()
      showVariant(name)
      useStorage((storage) => storage.setItem(storageKey, name))
      // The steps further up have changed their height, too.
      scrollBy(0, button.getBoundingClientRect().top - top)
    }
  showVariant(useStorage((storage) => storage.getItem(storageKey)))
}
