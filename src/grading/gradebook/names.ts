/** Returns a name in a form for comparing: without case, outer spaces and variants of characters. */
export const toComparable = (name: string): string => name.normalize('NFKC').trim().toLowerCase()
