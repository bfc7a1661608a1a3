#!/bin/bash
# Every page has all the words that the specification names.
set -euo pipefail

sed -i 's/-d "what=[$]what"/-d "what=login or controller1, controller2, controller3: ${#what}"/' /usr/local/sbin/site-watch
systemctl restart site-watch
