/** Builds the texts of a finding. A warning and an error share one text, which says what is wrong and what to do. */
export const finding = (
  ok: (p: { detail: string }) => { message: string },
  wrong: (p: { detail: string }) => { message: string; fix: string }
) => ({ ok, warn: wrong, error: wrong })

/** Builds the finding about the disk of the controllers. @param needed the room for a whole course with snapshots */
export const disk = (needed: string) =>
  finding(
    ({ detail }) => ({ message: `${detail} of disk are free.` }),
    ({ detail }) => ({
      message: `Only ${detail} of disk are free where the controllers live; a whole course with snapshots takes ${needed}.`,
      fix: 'Free some space, or make the disk larger. If you have controllers, you can delete snapshots: quorate snapshot list, quorate snapshot delete NAME'
    })
  )
