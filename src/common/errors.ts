import type { Messages } from '../i18n/messages.ts'

/**
 * - `call`: the call, or the content of a course, is wrong
 * - `environment`: this machine is not able to: no engine, no lab, no space
 * - `defect`: Quorate itself is wrong
 */
export type ErrorKind = 'call' | 'environment' | 'defect'

export const exitCodeOf = { call: 2, environment: 3, defect: 4 } as const satisfies Record<ErrorKind, number>

type ErrorTexts = Messages['errors']

/** The name of an error, stable for programs that read `--json`. */
export type ErrorCode = keyof ErrorTexts

/** The parameters of an error's text. */
export type ErrorParameters<C extends ErrorCode> = Parameters<ErrorTexts[C]>[0]

/** An error for people, one or two sentences each. */
export interface ErrorText {
  /** The event and its cause. */
  readonly message: string
  /** The next step for the person. */
  readonly fix: string
}

/** An error for people. It holds data; its text comes from the message catalogue of the language that it is shown in. */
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

/** The call or the content is wrong: exit code 2. */
export const callError = <C extends ErrorCode>(
  code: C,
  parameters: ErrorParameters<C>,
  cause?: unknown
): QuorateError => QuorateError.of('call', code, parameters, cause)

/** This machine is not able to: exit code 3. */
export const environmentError = <C extends ErrorCode>(
  code: C,
  parameters: ErrorParameters<C>,
  cause?: unknown
): QuorateError => QuorateError.of('environment', code, parameters, cause)

/** Quorate itself is wrong: exit code 4. */
export const internalError = (detail: string, cause?: unknown): QuorateError =>
  QuorateError.of('defect', 'defect', { detail }, cause)

/** The message of whatever was thrown. */
export const getMessage = (error: unknown): string => (error instanceof Error ? error.message : String(error))

/** Thrown after Ctrl-C or a signal to end. The exit code is 130, and there is no error to explain. */
export class Interrupted extends Error {
  override readonly name = 'Interrupted'
}

/** Whether this is Node's error for a failed system call, such as `ENOENT`. */
export const isSystemError = (error: unknown): error is NodeJS.ErrnoException & { readonly code: string } =>
  error instanceof Error && 'code' in error && 'errno' in error && typeof error.code === 'string'

/** Errors whose cause is the state of this machine, not a wrong request by Quorate. */
const refusals = ['EACCES', 'EPERM', 'EROFS', 'ENOSPC', 'EDQUOT', 'ENOTDIR', 'ENAMETOOLONG', 'EMFILE', 'ENFILE']

/**
 * Makes an error for people of any error: the person can fix what the system refuses, everything else is a defect.
 * @param state the folder of the home, for which the person can choose another one
 */
export const toQuorateError = (error: unknown, state: string): QuorateError => {
  if (error instanceof QuorateError) return error
  // Node reports a folder as missing (ENOENT) if the folder above it cannot be written.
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
