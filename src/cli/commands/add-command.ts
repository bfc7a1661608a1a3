import { existsSync } from 'node:fs'
import { mkdir, writeFile } from 'node:fs/promises'
import { homedir } from 'node:os'
import { dirname } from 'node:path'
import { callError, getMessage, QuorateError } from '../../base/errors.ts'
import { forgetInvocation, getInvocation } from '../../base/own-process/invocation.ts'
import { addCommand, type CommandPlan, isTaken, planCommand } from '../../base/own-process/user-command.ts'
import type { CliContext, CommandHandler } from '../context.ts'
import { askLine, confirm } from '../output/confirm.ts'
import { sayWrapped } from '../output/say.ts'

const planHere = (): CommandPlan => planCommand(homedir(), { environment: process.env, platform: process.platform })

/** @returns the text that tells the result; undefined if the user says no */
const askAndAdd = async (context: CliContext, plan: CommandPlan): Promise<string | undefined> => {
  const words = context.messages.cli.addCommand
  const { link, isOnPath, startFile } = plan
  sayWrapped(context, words.plan({ link, startFile: startFile?.path }))
  if (!(await confirm(context, words.question))) return undefined
  await addCommand(plan).catch((error: unknown) => {
    throw callError('file-unwritable', { path: link, detail: getMessage(error) }, error)
  })
  forgetInvocation()
  return isOnPath ? words.done : startFile ? words.inNewTerminals : words.addFolder(dirname(link))
}

/** Runs `quorate add-command`, which makes `quorate` a command of this user. */
export const run: CommandHandler<[]> = async (context) => {
  if (process.platform === 'win32') throw callError('command-on-windows', {})
  const plan = planHere()
  if (await isTaken(plan)) throw callError('command-taken', { link: plan.link })
  const result = await askAndAdd(context, plan)
  if (result === undefined) return 1
  if (context.json) context.printJson({ link: plan.link, isOnPath: plan.isOnPath, startFile: plan.startFile?.path })
  else context.print(result)
  return 0
}

/** Offers the command at the first `npm start`. `--yes` agrees only to the controllers, not to changed user files. */
export const offerCommand = async (context: CliContext): Promise<void> => {
  const { home, interactive, yes, json, messages } = context
  const isNeeded = getInvocation() !== 'quorate' && !process.env['QUORATE_LAUNCHER'] && process.platform !== 'win32'
  if (!interactive || yes || json || !isNeeded || existsSync(home.commandOffered)) return
  const plan = planHere()
  if (existsSync(plan.link)) return
  const words = messages.cli.addCommand
  sayWrapped(context, words.offer)
  const result = await askAndAdd(context, plan).catch((error: unknown) => {
    if (!(error instanceof QuorateError)) throw error
    return error.render(messages).message
  })
  sayWrapped(context, result ?? words.later)
  // The setup reports a home that cannot be written.
  await mkdir(home.folder, { recursive: true, mode: 0o700 })
    .then(() => writeFile(home.commandOffered, ''))
    .catch(() => undefined)
  // The UI would cover the result.
  await askLine(context, words.goOn)
}
