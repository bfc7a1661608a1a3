import type { Messages } from '../i18n/messages.ts'

/**
 * - `call`: the call, or the content of a course, is wrong
 * - `environment`: this machine lacks something, such as an engine, a testbed or space
 * - `defect`: Quorate itself is wrong
 */
export type ErrorKind = 'call' | 'environment' | 'defect'

export const exitCodeOf = { call: 2, environment: 3, defect: 4 } as const satisfies Record<ErrorKind, number>

type ErrorTexts = Messages['errors']

/** The code is the name of an error, and stays stable for programs that read `--json`. */
export type ErrorCode = keyof ErrorTexts

export type ErrorParameters<C extends ErrorCode> = Parameters<ErrorTexts[C]>[0]

/** Each part of the text has one or two sentences. */
export interface ErrorText {
  /** The message names the event and its cause. */
  readonly message: string
  /** The fix is the next step for the user. */
  readonly fix: string
}

/** This error is for the user. It holds data, and its text comes from the message catalogue of the user's language. */
export class QuorateError extends Error {
  override readonly name = 'QuorateError'
  readonly kind: ErrorKind
  readonly code: ErrorCode
  readonly #render: (texts: ErrorTexts) => ErrorText

  private constructor(kind: ErrorKind, code: ErrorCode, render: (texts: ErrorTexts) => ErrorText, cause: unknown) {
    super(code, cause === undefined ? undefined : { cause })
    this.kind = kind
    this.code = code
    this.#render = render
  }

  static of<C extends ErrorCode>(
    kind: ErrorKind,
    code: C,
    parameters: ErrorParameters<C>,
    cause?: unknown
  ): QuorateError {
    const render = (texts: ErrorTexts): ErrorText =>
      (texts[code] as (parameters: ErrorParameters<C>) => ErrorText)(parameters)
    return new QuorateError(kind, code, render, cause)
  }

  render(messages: Messages): ErrorText {
    return this.#render(messages.errors)
  }
}

/** Makes an error for a wrong call or wrong content. The exit code is 2. */
export const callError = <C extends ErrorCode>(
  code: C,
  parameters: ErrorParameters<C>,
  cause?: unknown
): QuorateError => QuorateError.of('call', code, parameters, cause)

/** Makes an error for something that this machine lacks or cannot do. The exit code is 3. */
export const environmentError = <C extends ErrorCode>(
  code: C,
  parameters: ErrorParameters<C>,
  cause?: unknown
): QuorateError => QuorateError.of('environment', code, parameters, cause)

/** Makes an error for a bug in Quorate itself. The exit code is 4. */
export const internalError = (detail: string, cause?: unknown): QuorateError =>
  QuorateError.of('defect', 'defect', { detail }, cause)

/** Returns the message of any thrown value. */
export const getMessage = (error: unknown): string => (error instanceof Error ? error.message : String(error))

/** This error is thrown after Ctrl-C or a signal to end. The exit code is 130, and there is nothing to explain. */
export class Interrupted extends Error {
  override readonly name = 'Interrupted'
}

/** Tests whether a value is Node's error for a failed system call, such as `ENOENT`. */
export const isSystemError = (error: unknown): error is NodeJS.ErrnoException & { readonly code: string } =>
  error instanceof Error && 'code' in error && 'errno' in error && typeof error.code === 'string'

/** The cause of these errors is the state of this machine, not a wrong request by Quorate. */
const refusals = ['EACCES', 'EPERM', 'EROFS', 'ENOSPC', 'EDQUOT', 'ENOTDIR', 'ENAMETOOLONG', 'EMFILE', 'ENFILE']

/**
 * Turns any error into an error for the user. The user can fix what the system refuses. Everything else is a bug.
 * @param state the folder of the home, which the user can replace by another folder
 */
export const toQuorateError = (error: unknown, state: string): QuorateError => {
  if (error instanceof QuorateError) return error
  // `using` wraps the error of a disposal that has failed after another error.
  if (error instanceof SuppressedError) return toQuorateError(error.error, state)
  // Node reports a folder as missing (ENOENT) if its parent folder cannot be written.
  if (isSystemError(error) && (refusals.includes(error.code) || error.syscall === 'mkdir')) {
    const { path, message: detail } = error
    // A failed recursive mkdir names the topmost missing folder, perhaps above the home.
    const isState =
      path?.startsWith(state) || (error.syscall === 'mkdir' && path !== undefined && state.startsWith(path))
    return isState
      ? environmentError('state-unwritable', { path: path ?? state, detail }, error)
      : environmentError('system-refused', { path, detail }, error)
  }
  return internalError(getMessage(error), error)
}
