/** @returns a function that calls `make` once for each key */
export const remember = <From, To>(make: (from: From) => To, keyOf: (from: From) => string): ((from: From) => To) => {
  const known = new Map<string, To>()
  return (from) => known.getOrInsertComputed(keyOf(from), () => make(from))
}

/** Makes a value when it is first needed. */
export const once = <T>(make: () => T): (() => T) => {
  let made: { readonly value: T } | undefined
  return () => {
    made ??= { value: make() }
    return made.value
  }
}
