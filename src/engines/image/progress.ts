/** This module reads the progress of an image build, stage by stage, from the log of mmdebstrap. */
interface Stage {
  readonly step: 'bootstrap-image' | 'collect-archive'
  /** The stage begins with this line of the log. */
  readonly begins: RegExp
  /** The times were measured on two processors. Only the proportions matter. */
  readonly seconds: number
  /** Each package leaves this number of lines (`packageLine`) in the log. */
  readonly linesPerPackage: number
}

const first: Stage = {
  step: 'bootstrap-image',
  begins: /^I: running apt-get update/,
  seconds: 4,
  linesPerPackage: 1
}

const stages: readonly Stage[] = [
  first,
  { step: 'bootstrap-image', begins: /^I: downloading packages with apt/, seconds: 5, linesPerPackage: 1 },
  { step: 'bootstrap-image', begins: /^I: installing essential packages/, seconds: 8, linesPerPackage: 2 },
  { step: 'bootstrap-image', begins: /^I: installing remaining packages/, seconds: 21, linesPerPackage: 3 },
  { step: 'bootstrap-image', begins: /^I: running --customize-hook .*libraries\.sh/, seconds: 30, linesPerPackage: 3 },
  { step: 'collect-archive', begins: /^I: running --customize-hook .*collect\.sh/, seconds: 6, linesPerPackage: 1 },
  { step: 'collect-archive', begins: /^I: creating tarball/, seconds: 3, linesPerPackage: 1 }
]

const countLine = /^\d+ upgraded, (\d+) newly installed/
const packageLine = /^(?:Get:\d+|Unpacking|Setting up) /

/** The count has the packages that apt installs, and the lines of the log about these packages so far. */
export interface PackageCount {
  readonly packages: number
  readonly lines: number
}

/** This count holds until apt has said how many packages there are. */
export const noPackages: PackageCount = { packages: 0, lines: 0 }

/** Returns the count after one more line of apt or dpkg. */
export const countLogLine = (count: PackageCount, line: string): PackageCount => {
  const packages = countLine.exec(line)?.[1]
  // A build lets apt download the packages first, and then install them. Both steps name the same number.
  if (packages !== undefined)
    return Number(packages) === count.packages ? count : { packages: Number(packages), lines: 0 }
  return packageLine.test(line) ? { ...count, lines: count.lines + 1 } : count
}

/** Returns the finished fraction of the work on packages. Installing one package leaves three lines in the log. */
export const getDoneFraction = ({ packages, lines }: PackageCount, linesPerPackage = 3): number =>
  packages === 0 ? 0 : Math.min(1, lines / (packages * linesPerPackage))

export interface BuildState {
  readonly stage: Stage
  readonly count: PackageCount
}

export const buildStart: BuildState = { stage: first, count: noPackages }

/** Returns the state after one more line of the log. Stages only go forward. */
export const advanceBuild = ({ stage, count }: BuildState, line: string): BuildState => {
  const begun = stages.slice(stages.indexOf(stage) + 1).find(({ begins }) => begins.test(line))
  // The essential packages are counted when they are downloaded, one stage before they are installed.
  if (begun !== undefined) return { stage: begun, count: { ...count, lines: 0 } }
  return { stage, count: countLogLine(count, line) }
}

const secondsOf = (parts: readonly Stage[]): number => parts.reduce((total, { seconds }) => total + seconds, 0)

/** Returns the step to report, and its finished fraction. */
export const getBuildProgress = ({ stage, count }: BuildState): { step: Stage['step']; done: number } => {
  const ofStep = stages.filter(({ step }) => step === stage.step)
  const passed = secondsOf(ofStep.slice(0, ofStep.indexOf(stage)))
  const within = getDoneFraction(count, stage.linesPerPackage)
  return { step: stage.step, done: (passed + within * stage.seconds) / secondsOf(ofStep) }
}
