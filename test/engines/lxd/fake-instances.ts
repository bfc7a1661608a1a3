// The instances of the fake engine.

type Texts = Record<string, string>

export interface Instance {
  status: 'Stopped' | 'Running' | 'Frozen'
  config: Texts
  devices: Record<string, Texts>
  snapshots: Set<string>
}

export class Refusal extends Error {
  readonly status: number
  constructor(status: number, message: string) {
    super(message)
    this.status = status
  }
}

interface Creation {
  name: string
  config?: Texts
  devices?: Instance['devices']
  source: { type: string; source?: string; project?: string; properties?: Texts }
}

const keyOf = (project: string, name: string): string => (project === 'quorate' ? name : `${project}/${name}`)

const after: Record<string, { from: readonly Instance['status'][]; to: Instance['status'] }> = {
  start: { from: ['Stopped'], to: 'Running' },
  stop: { from: ['Running', 'Frozen'], to: 'Stopped' },
  freeze: { from: ['Running'], to: 'Frozen' },
  unfreeze: { from: ['Frozen'], to: 'Running' }
}

export class FakeInstances {
  readonly all = new Map<string, Instance>()
  /** Where versions of the daemons differ. */
  readonly version = {
    /** The wait for a failed operation answers with an error, and not with the operation. */
    waitsWithError: false,
    /** With the security fixes of June 2026, a restricted project refuses the snapshot of a running container. */
    checksRestore: false,
    /** From LXD 6.8 on, a copy gets nothing from its source. */
    copiesBare: false
  }

  of(project: string): (Instance & { name: string })[] {
    return [...this.all].flatMap(([key, instance]) => {
      const name = key.slice(key.indexOf('/') + 1)
      return keyOf(project, name) === key ? [{ name, ...instance }] : []
    })
  }

  get(project: string, name: string): Instance {
    const instance = this.all.get(keyOf(project, name))
    if (instance === undefined) throw new Refusal(404, 'Instance not found')
    return instance
  }

  create(project: string, asked: Creation, imageOf: (properties?: Texts) => string | undefined): void {
    if (this.all.has(keyOf(project, asked.name))) throw new Refusal(400, 'already exists')
    const { config, devices, snapshots } = this.#sourceOf(project, asked.source, imageOf)
    const made = { config: { ...config, ...asked.config }, devices: { ...devices, ...asked.devices } }
    if (made.devices['root'] === undefined) throw new Refusal(400, 'No root device could be found')
    this.all.set(keyOf(project, asked.name), { status: 'Stopped', ...made, snapshots: new Set(snapshots) })
  }

  #sourceOf(
    project: string,
    source: Creation['source'],
    imageOf: (properties?: Texts) => string | undefined
  ): Partial<Instance> {
    if (source.type === 'image') {
      const fingerprint = imageOf(source.properties)
      if (fingerprint === undefined) throw new Refusal(404, 'no such image')
      return { config: { 'volatile.base_image': fingerprint } }
    }
    const [name = '', snapshot] = (source.source ?? '').split('/')
    const { config, devices, snapshots } = this.get(source.project ?? project, name)
    return { ...(!this.version.copiesBare && { config, devices }), ...(snapshot === undefined && { snapshots }) }
  }

  remove(project: string, name: string): void {
    if (this.get(project, name).status !== 'Stopped') throw new Refusal(400, 'the instance is running')
    this.all.delete(keyOf(project, name))
  }

  switch(instance: Instance, action: string): void {
    const change = after[action]
    if (!change?.from.includes(instance.status)) throw new Refusal(400, `the instance is already ${instance.status}`)
    instance.status = change.to
  }

  restore(instance: Instance, snapshot: string, project: Texts): void {
    if (!instance.snapshots.has(snapshot)) throw new Refusal(404, 'no snapshot')
    const isChecked = project['restricted'] === 'true' && project['restricted.containers.lowlevel'] !== 'allow'
    if (this.version.checksRestore && isChecked && instance.devices['eth0'] !== undefined)
      throw new Refusal(400, 'Setting "volatile.eth0.host_name" on container is forbidden')
  }
}
