#!/bin/sh
# Fails if no machine of the local network has the address. A connection would wait three seconds for the kernel to say so.
# Usage: is-on-network.sh ADDRESS

ping -W 0.25 -n -c 1 "$1" >/dev/null 2>&1 && exit 0
case $(ip -4 neighbour show "$1") in
  *INCOMPLETE* | *FAILED*)
    echo "No route to host: no machine has the address $1"
    exit 1
    ;;
esac
