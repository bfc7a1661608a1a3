// The scripts with which a learner's progress goes into a new machine, and comes out of one that is removed.

import { buildProgressScript } from '../lab/store/progress-files.ts'

/** The home of Quorate in the machine, for `sh`. */
const homeInside = '"$HOME/.local/share/quorate"'

/** Takes the lines of `encodeProgress` in the machine. A file that is there already is newer. */
export const takeProgress = `umask 077; mkdir -p ${homeInside}; cd ${homeInside}; while read -r name content; do [ ! -e "$name" ] || continue; mkdir -p "$(dirname "$name")"; echo "$content" | base64 -d >new; mv new "$name"; done`

/** Prints the record of each class in the machine, also of one that has ended: the work of its learners is beside it. */
export const printClasses = `find "$HOME" -path '*/class/class*.json' 2>/dev/null || true`

export const printProgress = buildProgressScript(homeInside)
