/** A name in a form to compare: without case, outer spaces and variants of characters. */
export const toComparable = (name: string): string => name.normalize('NFKC').trim().toLowerCase()
