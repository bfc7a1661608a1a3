#!/bin/bash
# Without -n, ssh reads the rest of the list, and the loop ends after one controller.
set -euo pipefail

cat > /usr/local/sbin/roll <<'SH'
#!/bin/bash
printf '%s\n' controller3 controller2 controller1 | while read -r node; do
  ssh "$node" "$@"
done
SH
