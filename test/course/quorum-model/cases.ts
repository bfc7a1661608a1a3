import { policies, type Settings } from '../../../src/course/quorum-model/rules.ts'

/** A fault hits controller1, which has the VIP. `dead-bmc` is a cut of a controller whose BMC does not answer. */
export interface RealCase extends Pick<Settings, 'policy' | 'fencing'> {
  readonly name: string
  readonly fault: 'cut' | 'hang' | 'dead-bmc'
}

/** What can be seen from outside. `count` is the first controller that has lost a vote. */
export interface RealEvent {
  readonly seconds: number
  readonly kind: 'count' | 'release' | 'take' | 'fenced' | 'fence-failed'
  readonly node: number
}

export const cases: readonly RealCase[] = policies.flatMap((policy) =>
  [true, false].flatMap((fencing) =>
    (['cut', 'hang', 'dead-bmc'] as const).map((fault) => ({
      name: `${policy}.${fencing ? 'fencing' : 'no-fencing'}.${fault}`,
      policy,
      fencing,
      fault
    }))
  )
)

/** After the cut of this case has left two holders of the VIP, the cut is taken away. */
export const repairCase: RealCase = { name: 'freeze.no-fencing.repair', policy: 'freeze', fencing: false, fault: 'cut' }

export const fileOf = ({ name }: RealCase): string => `test/fixtures/quorum-model/${name}.json`
