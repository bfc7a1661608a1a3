/** The modules are loaded here, because most runs never need them. */
const collectGarbage = (): void => {
  process.getBuiltinModule('node:v8').setFlagsFromString('--expose-gc')
  process.getBuiltinModule('node:vm').runInNewContext('gc')()
}

/**
 * Keeps Node from hanging after `process.exit()` or an uncaught error. Node then waits for V8's compiler threads, and a
 * thread that finds the heap full waits for ever (https://github.com/nodejs/node/issues/54918). A collection makes
 * room.
 */
export const preventDeadlockAtExit = (): void => {
  process.on('exit', collectGarbage)
  // A program that runs to its end is not affected, and is spared the time.
  process.once('beforeExit', () => process.off('exit', collectGarbage))
}
