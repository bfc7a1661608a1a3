/** The words of a finding: all is well, or what is wrong and what to do, be it a warning or an error. */
export const finding = (
  ok: (p: { detail: string }) => { message: string },
  wrong: (p: { detail: string }) => { message: string; fix: string }
) => ({ ok, warn: wrong, error: wrong })

/** Room on the disk where the controllers live, of which a whole course with snapshots needs so much. */
export const disk = (needed: string) =>
  finding(
    ({ detail }) => ({ message: `${detail} of disk are free.` }),
    ({ detail }) => ({
      message: `Only ${detail} of disk are free where the controllers live; a whole course with snapshots takes ${needed}.`,
      fix: 'Free some space, or make the disk larger. If you have controllers, you can delete snapshots: quorate snapshot list, quorate snapshot delete NAME'
    })
  )
