#!/bin/sh
# Makes a Debian 13 a lab host: installs Quorate and its engine, and lets a user use both. Run it again to update Quorate.
#
#   sudo sh lab-host.sh quorate-VERSION.tgz [USER]
#
# `npm pack` makes that file. USER is by default the one who called sudo. A user who does not exist is created.
# QUORATE_MIRROR may name a mirror of Debian, such as http://mirror.example/debian.
set -eu
# WSL appends the PATH of Windows, whose npm cannot install anything here.
export PATH=/usr/local/sbin:/usr/local/bin:/usr/sbin:/usr/bin:/sbin:/bin

fail() {
  echo "lab-host.sh: $1" >&2
  exit "$2"
}

package=${1:-}
user=${2:-${SUDO_USER:-}}
if [ ! -f "$package" ] || [ -z "$user" ]; then fail 'Usage: sudo sh lab-host.sh quorate-VERSION.tgz [USER]' 2; fi
[ "$(id -u)" = 0 ] || fail 'This needs root. Run it with sudo.' 3
command -v apt-get >/dev/null || fail 'This needs Debian. On another Linux, run npm start in a clone of Quorate.' 3

# A new cloud machine may still be installing its updates.
apt='apt-get --yes --no-install-recommends -o DPkg::Lock::Timeout=600'
export DEBIAN_FRONTEND=noninteractive
# The Node that Quorate fetches needs libatomic.
if ! { command -v npm && command -v sudo && command -v pgrep && ldconfig -p | grep libatomic; } >/dev/null; then
  if [ "${QUORATE_MIRROR:-default}" != default ]; then
    # The machine's own sources and lists stay as they are.
    own=$(mktemp -d)
    trap 'rm -rf "$own"' EXIT
    chmod 755 "$own"
    mkdir -p "$own/lists/partial"
    url=${QUORATE_MIRROR%/}
    name=$(sed -n 's/^VERSION_CODENAME=//p' /etc/os-release)
    printf 'deb [signed-by=/usr/share/keyrings/debian-archive-keyring.gpg] %s main\n' \
      "$url $name" "$url $name-updates" "$url-security $name-security" >"$own/sources.list"
    apt="$apt -o Dir::Etc::SourceList=$own/sources.list -o Dir::Etc::SourceParts=$own/none -o Dir::State::Lists=$own/lists"
  fi
  $apt update
  $apt install nodejs npm libatomic1 sudo procps ca-certificates
fi

if ! id "$user" >/dev/null 2>&1; then
  useradd --create-home --shell /bin/bash "$user"
  # It has no password to type. As a member of the engine's group it can become root anyway.
  echo "$user ALL=(ALL) NOPASSWD: ALL" >/etc/sudoers.d/quorate
fi

# With a plain name, npm would look in its registry.
npm install --global --ignore-scripts --no-audit --no-fund "$(realpath "$package")"
"$(npm prefix --global)/bin/quorate" doctor --fix --yes --user "$user"
echo "This machine is a lab host. As $user, run: quorate"
