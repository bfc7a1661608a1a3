import { getMessage } from '../../../base/errors.ts'
import { stripControl } from '../../../base/text/control.ts'
import { serveClass } from '../../../class/use-cases/serve.ts'
import type { AddressOptions } from '../../../class/web/address.ts'
import type { CommandHandler } from '../../context.ts'

/** Runs `quorate class web`, which serves the desks and the room to browsers. */
export const run: CommandHandler<[AddressOptions]> = async (context, options) => {
  const texts = context.messages.web
  const time = new Intl.DateTimeFormat(context.locale, { timeStyle: 'medium' })
  await serveClass({ home: context.home, program: context.lab.program }, options, context.job, {
    onServing: ({ origin, tls }) => {
      if (context.json) context.printJson({ url: origin })
      else context.print(texts.serving(origin))
      if (tls === 'self-signed') context.remark(texts.selfSigned)
    },
    onTerminal: ({ name, desk }, isOpen) =>
      context.remark(
        `${time.format()}  ${desk ? stripControl(name) : texts.room}: ${isOpen ? texts.opened : texts.closed}`
      ),
    onNotReloaded: (file, error) => context.remark(texts.notReloaded(file, getMessage(error)))
  })
  return 0
}
