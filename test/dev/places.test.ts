import { expect, it } from 'vitest'
import { findNamed, findTellingWords, findWords } from '../../src/dev/places.ts'

const script = (option: string) =>
  findWords(
    `#!/bin/bash\n# A comment.\nsed -i '/^${option}/d' /etc/my.cnf\nsystemctl restart mariadb\nuntil ready; do :; done`
  )
const all = ['bind-address', 'wsrep_on', 'datadir'].map(script)

it('the place of a mistake is what sets its script apart from the others', () => {
  expect(findTellingWords(script('bind-address'), all, all)).toEqual(['bind_address'])
})

it('a text names a place with a word that begins like it, and with a whole number', () => {
  expect(findNamed('+ Bind-Address = 1', ['bind_address'])).toBe('bind_address')
  expect(findNamed('It is stopped', ['stop'])).toBe('stop')
  expect(findNamed('nonstop on port 33060', ['stop', '3306'])).toBeUndefined()
})
