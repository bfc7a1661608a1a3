/**
 * Collects all garbage now. The modules are loaded here, because most runs never need them.
 * @param flavor `last-resort` takes longer, and also gives the space for new objects back
 */
export const collectGarbage = (flavor: 'regular' | 'last-resort' = 'regular'): void => {
  process.getBuiltinModule('node:v8').setFlagsFromString('--expose-gc')
  process.getBuiltinModule('node:vm').runInNewContext('gc')({ flavor })
}

/**
 * Keeps Node from hanging after `process.exit()` or an uncaught error. Node then waits for V8's compiler threads, and a
 * thread that finds the heap full waits for ever (https://github.com/nodejs/node/issues/54918). A collection makes
 * room.
 */
export const preventDeadlockAtExit = (): void => {
  const onExit = (): void => collectGarbage()
  process.on('exit', onExit)
  // A program that runs to its end is not affected, and is spared the time.
  process.once('beforeExit', () => process.off('exit', onExit))
}
