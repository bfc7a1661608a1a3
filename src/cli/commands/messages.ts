import { version } from '../../base/version.ts'
import { loadCourse } from '../../course/load/loader.ts'
import { noteMessagesRead, readMessages } from '../../progress/store/classroom.ts'
import { layOutMessages } from '../../render/terminal/message-rows.ts'
import type { CommandHandler } from '../context.ts'

/** Runs `quorate messages`, which shows the instructor's replies, announcements and feedback, oldest first. */
export const run: CommandHandler<[]> = async (context) => {
  const { file } = await loadCourse(context.courseFolder, { folder: context.home.cache, version })
  const all = await readMessages(context.home)
  if (context.json) context.printJson({ messages: all })
  else
    context.print(
      all.length === 0
        ? context.messages.class.desk.noMessages
        : layOutMessages(all, context, file.grading?.timeZone).join('\n')
    )
  if (all.length > 0) await noteMessagesRead(context.home)
  return 0
}
