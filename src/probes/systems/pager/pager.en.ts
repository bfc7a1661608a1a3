export const en = {
  names: {
    answers: 'the pager answers',
    contacted: 'a monitor has tried to send a heartbeat',
    heartbeatAge: 'age of the last heartbeat (s)',
    refusal: 'why the last request was refused'
  }
} as const
