export const en = {
  names: {
    target: 'node that was fenced last',
    time: 'time of that fencing',
    client: 'program that asked for it',
    origin: 'controller on which that program ran',
    reason: 'reason of that fencing'
  }
} as const
