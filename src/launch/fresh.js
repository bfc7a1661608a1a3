// This module tells whether packages and build are up to date. It compares contents, because a checkout changes
// file times. The stamp is written last, inside the product, so an interrupted setup leaves no stamp.

import { createHash } from 'node:crypto'
import { readdirSync, readFileSync, statSync } from 'node:fs'
import { join } from 'node:path'

/**
 * @typedef {object} Product a result of the setup
 * @property {string} stampFile
 * @property {readonly string[]} madeFrom files and folders
 * @property {string} madeFor anything else that decides the result
 */

/** @type {Product} */
export const packages = {
  stampFile: 'node_modules/.quorate',
  madeFrom: ['package-lock.json'],
  madeFor: `${process.platform}-${process.arch}`
}

/** @type {Product} */
export const build = {
  stampFile: 'dist/.quorate',
  madeFrom: ['src', 'package.json', 'package-lock.json'],
  madeFor: 'any platform'
}

/**
 * Lists every file at or below a path, in a stable order.
 * @param {string} root
 * @param {string} path relative to the root
 * @returns {string[]}
 */
const filesBelow = (root, path) =>
  statSync(join(root, path)).isDirectory()
    ? readdirSync(join(root, path))
        .sort()
        .flatMap((name) => filesBelow(root, `${path}/${name}`))
    : [path]

/**
 * Digests the names and contents of everything that a product is made from.
 * @param {string} root
 * @param {Product} product
 */
export const digestProduct = (root, product) => {
  const hash = createHash('sha256').update(product.madeFor)
  for (const file of product.madeFrom.flatMap((path) => filesBelow(root, path))) {
    const content = readFileSync(join(root, file))
    hash.update(`\0${file}\0${content.length}\0`).update(content)
  }
  return hash.digest('hex')
}

/**
 * @param {string} root
 * @param {Product} product
 */
export const isFresh = (root, product) => {
  try {
    return readFileSync(join(root, product.stampFile), 'utf8') === digestProduct(root, product)
  } catch {
    return false
  }
}
