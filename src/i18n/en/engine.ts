import { lxd } from './engines/lxd.ts'
import { vagrant } from './engines/vagrant.ts'
import { workspace } from './workspace.ts'

export const engine = {
  steps: {
    'install-packages': 'Installing packages',
    'start-daemon': 'Starting the engine',
    'create-pool': 'Creating the storage pool',
    'public-mirror': 'No Debian mirror here: using a public mirror',
    'bootstrap-image': 'Building the controller image',
    'collect-archive': 'Collecting the package archive',
    'import-image': 'Importing the image',
    'make-box': 'Building the box for the machines',
    'add-box': 'Adding the box to Vagrant',
    'prepare-template': 'Preparing the template',
    'create-networks': 'Creating the networks',
    'create-controllers': 'Creating the controllers',
    'start-controllers': 'Starting the controllers',
    'wait-for-controllers': 'Waiting until the controllers are up',
    'stop-controllers': 'Stopping the controllers',
    remove: 'Removing',
    freeze: 'Freezing the controllers',
    'save-snapshot': 'Saving the snapshot',
    thaw: 'Thawing the controllers',
    'restore-snapshot': 'Restoring the snapshot',
    'verify-identity': 'Verifying the identity of each machine',
    'wait-for-start': 'Waiting until all services have started',
    'wait-for-services': 'Waiting until the services are healthy again',
    rebuild: 'Rebuilding the controller',
    'wait-for-fencing': 'Waiting until the old controller is fenced',
    'delete-snapshot': 'Deleting the snapshot',
    'drop-memory': 'Shrinking the saved workspaces',
    'list-packages': 'Fetching the package lists for this lab',
    'fetch-packages': 'Fetching the packages of this lab, once',
    'copy-packages': 'Copying the packages to the controllers',
    'run-checks': 'Running the checks',
    'run-experiments': 'Running the experiments',
    'wait-for-host': 'Waiting for this machine to recover',
    'check-again': 'Checking again what has just changed',
    recover: 'Finishing an interrupted operation',
    feedback: 'Writing feedback',
    regrade: 'Grading submissions'
  },
  states: { running: 'running', stopped: 'stopped', frozen: 'frozen', absent: 'absent', unknown: 'state unknown' },
  /** The keys are the names that `--engine` takes. */
  setup: { lxd: lxd.setup, incus: lxd.setup, vagrant: vagrant.setup },
  administratorPrompt: {
    add: 'Windows may now ask for an administrator: VirtualBox adds a network card, through which this computer reaches the controllers. Answer Yes. If nothing happens, look for the prompt in the taskbar.',
    remove:
      'Windows may now ask for an administrator: VirtualBox removes the network card of the controllers. Answer Yes. If nothing happens, look for the prompt in the taskbar.'
  },
  belongings: {
    controller: 'controller',
    network: 'network',
    template: 'template',
    image: 'image',
    archive: 'package archive',
    pool: 'storage pool',
    project: 'project'
  }
} as const

export const engineErrors = {
  'engine-not-running': (_: object) => ({
    message: 'The engine is not running on this machine, or not installed.',
    fix: 'Run: quorate doctor --fix'
  }),
  'engine-permission': (_: object) => ({
    message: 'This user may not use the engine: only root and the members of its group may.',
    fix: 'Run: quorate doctor --fix, which adds you. Then repeat the command.'
  }),
  'engine-lost': (p: { detail: string }) => ({
    message: `The connection to the engine broke off in the middle (${p.detail}): the engine was stopped or restarted.`,
    fix: 'Run: quorate doctor --fix. The next command finishes or undoes what was interrupted.'
  }),
  'engine-busy': (_: object) => ({
    message: 'The engine runs, but has not answered in time. It may still be starting, or this machine is very busy.',
    fix: 'Wait a little, and try again. Nothing is lost. If you have suspended a command with Ctrl-Z, continue it with fg: it can block the engine.'
  }),
  'engine-full': (p: { deletable?: readonly string[] }) => ({
    message: 'The storage pool of the engine is full, or your seat in a class has all the snapshots that it may have.',
    fix: p.deletable?.length
      ? workspace.toDelete(p.deletable)
      : 'Delete snapshots that you no longer need (quorate snapshot list, quorate snapshot delete NAME), then repeat the command.'
  }),
  'engine-refused': (p: { detail: string }) => ({
    message: `The engine refused: ${p.detail.replace(/\.?\s*$/, '.')}`,
    fix: 'Repeat the command; if the engine refuses again, run: quorate doctor'
  }),
  'engine-stray-snapshot': (p: { name: string; folder: string }) => ({
    message: `The engine cannot remove ${p.name}: a snapshot that failed has left data in the storage pool.`,
    fix: `Run this on the engine's machine, then repeat the command: sudo sh -c 'btrfs subvolume delete ${p.folder}/*'`
  }),
  'controller-state-unknown': (p: { node: string }) => ({
    message: `The engine cannot tell whether ${p.node} runs: the process that watches over it does not answer. It may be running.`,
    fix: 'On a busy machine this passes: wait a little, look with quorate status, and repeat the command.'
  }),
  'machine-not-ours': (p: { name: string }) => ({
    message: `There is a machine named ${p.name} that is not one of your controllers.`,
    fix: 'Nothing was changed. Remove or rename that machine, or make new ones: quorate destroy, then quorate up.'
  }),
  ...vagrant.errors
} as const
