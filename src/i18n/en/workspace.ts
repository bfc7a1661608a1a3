import type { NamedWorkspaceKind } from '../subjects/work.ts'

export interface NamedWorkspace {
  readonly kind: NamedWorkspaceKind
  readonly name: string
}

const name = (p: NamedWorkspace): string => (p.kind === 'course' ? 'the course' : `the ${p.kind} ${p.name}`)

export const workspace = {
  name,
  total: (p: { credit: number; possible: number }) => `Whole course: ${p.credit} of ${p.possible} points.`,
  open: (named: string) => `The controllers hold the workspace of ${named}.`,
  others: 'Your work in these workspaces is saved:',
  saved: (p: { name: string; command: string | undefined }) => (p.command ? `${p.name}: quorate ${p.command}` : p.name),
  wayBack: (command: string) => `To go back: quorate ${command}`,
  mark: (p: NamedWorkspace & { isOpen: boolean }) =>
    `${p.kind === 'lab' ? 'its own workspace' : name(p)} is ${p.isOpen ? 'open' : p.kind === 'challenge' ? 'paused' : 'saved'}`,
  inUi: (p: { open: NamedWorkspace; others: readonly NamedWorkspace[] }) =>
    `Open: ${name(p.open)}. Saved: ${p.others.map(name).join(', ')}. ${p.open.kind === 'exam' ? 'E ends the exam.' : 'Enter, B or P on a lab switches.'}`,
  switchingInUi: (p: { from: NamedWorkspace; to: NamedWorkspace }) =>
    `Another command is switching from ${name(p.from)} to ${name(p.to)}. If it was stopped, the next command switches back.`,
  afterExam: 'after the exam',
  buildQuestion: (lab: string) =>
    `The lab ${lab} has a workspace of its own, and building it can take some minutes.\nYour present work is saved, and comes back when you open one of its labs. Build it?`,
  building: (p: { left: string; lab: string }) => `Saving ${p.left}, and building the workspace of ${p.lab}`,
  switching: (p: { left: string; lab: string }) => `Saving ${p.left}, and opening the workspace of ${p.lab}`,
  resumed: (lab: string) => `You are back at ${lab}, where you left it. To begin it again: quorate reset ${lab}`,
  grading: (named: string) => `Grading ${named}`,
  deleteQuestion: (named: string) => `Delete the workspace ${named}, with all its work and snapshots?`,
  deleted: (named: string) => `The workspace ${named} is deleted.`,
  destroy: (names: readonly string[]) =>
    `Warning: this also removes your work in these workspaces: ${names.join(', ')}. Hand it in first, if you have not.`,
  toDelete: (choices: readonly string[]) =>
    `Delete what you no longer need, then repeat the command. Quorate does not delete these by itself:\n${choices.map((choice) => `  quorate snapshot delete ${choice}`).join('\n')}`
} as const

export const workspaceErrors = {
  'other-workspace': (p: { lab: string; open: string }) => ({
    message: `The lab ${p.lab} is not in the open workspace (${p.open}), so the controllers do not hold your work on it.`,
    fix: `Open its workspace, which saves the present one: quorate goto ${p.lab}`
  }),
  'drills-elsewhere': (p: { lab: string; open: string }) => ({
    message: `Drills use the cluster of the course, and another workspace is open (${p.open}).`,
    fix: `Go back to the course, which saves the present workspace: quorate goto ${p.lab}`
  }),
  'workspace-changed': (_: object) => ({
    message: 'Another command has opened another workspace, so the controllers hold other work now.',
    fix: 'See which workspace is open, and run this command again: quorate status'
  }),
  'workspace-not-ready': (p: { lab: string }) => ({
    message: `The workspace of ${p.lab} could not be built: the labs that it needs did not pass in time. The next command brings your own work back.`,
    fix: `Try again when this machine is less busy: quorate goto ${p.lab}`
  }),
  'workspace-unknown': (p: { name: string; known: readonly string[] }) => ({
    message: `There is no workspace ${p.name} that you can delete. The course and the open workspace cannot be deleted.`,
    fix: p.known.length > 0 ? `You can delete these: ${p.known.join(', ')}.` : 'See your workspaces: quorate status'
  }),
  'workspace-gone': (p: { name: string }) => ({
    message: `The controllers do not have the workspace ${p.name} any more, so it cannot be graded.`,
    fix: 'If you have handed it in before, that file still counts. Otherwise, tell your instructor.'
  })
} as const
