#!/bin/sh
# The functions that script.ts calls around the sections of probes. output.ts reads their marks.
# Usage: sections.sh NONCE

nonce=$1
found=
present=' '

mark() { printf '\n%s %s\n' "$nonce" "$*"; }
begin_command() { printf '\035%s\n' "$found"; }
end_command() { printf '\035'; }

# Prints the output of a section about packages or processes. Its system is present if it has found one, or has failed.
note_presence() {
  printf '%s\n' "$2"
  case $2 in
    *[[:cntrl:]]installed* | *[[:cntrl:]]half-* | *[[:cntrl:]]unpacked* | *[[:cntrl:]]triggers-* | *[[:cntrl:]]process\ *) ;;
    *' end '[01]) return ;;
  esac
  present="$present$1 "
}

is_absent() {
  case $present in *" $1 "*) return 1 ;; esac
}
