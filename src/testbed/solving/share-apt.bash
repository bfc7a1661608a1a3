# This text precedes a solution that runs beside the solutions of other labs. apt refuses a second call while one runs.
apt-get() { flock --close /run/lock/quorate-apt apt-get "$@"; }
