export const shells = ['bash', 'zsh', 'fish'] as const
export type ShellName = (typeof shells)[number]

/**
 * Each completion script calls `quorate complete` at each Tab, so the script never becomes outdated.
 * The answer has one candidate on each line. The answer `/files` or `/folders` lets the shell complete paths itself.
 * No shell evaluates any part of the answer.
 */
export const scripts: Readonly<Record<ShellName, string>> = {
  bash: `_quorate() {
  local line
  COMPREPLY=()
  while IFS= read -r line; do
    case $line in
      /files) compopt -o default 2>/dev/null ;;
      /folders) compopt -o dirnames 2>/dev/null ;;
      *) COMPREPLY+=("$line") ;;
    esac
  done < <(quorate complete bash -- "\${COMP_WORDS[@]:1:COMP_CWORD}" 2>/dev/null)
}
complete -F _quorate quorate
`,
  zsh: `#compdef quorate
_quorate() {
  local line
  local -a values texts
  for line in "\${(@f)$(quorate complete zsh -- "\${(@)words[2,CURRENT]}" 2>/dev/null)}"; do
    case $line in
      (/files) compset -P '--*='; _files; return ;;
      (/folders) compset -P '--*='; _files -/; return ;;
      (?*) values+=("\${line%%$'\\t'*}"); texts+=("\${line#*$'\\t'}") ;;
    esac
  done
  compadd -l -d texts -a values
}
if [[ \${funcstack[1]-} == _quorate ]]; then
  _quorate "$@"
else
  (( \${+functions[compdef]} )) || { autoload -Uz compinit && compinit -i; }
  compdef _quorate quorate
fi
`,
  fish: `function __quorate_complete
    set -l words (commandline -opc)
    set -e words[1]
    set -l token (commandline -ct)
    set -l lines (quorate complete fish -- $words "$token" 2>/dev/null)
    set -l head (string match -r -- '^--[^=]*=' "$token")
    set -l path (string replace -r -- '^--[^=]*=' '' "$token")
    switch "$lines[1]"
        case /files
            string replace -r -- '^' "$head" (__fish_complete_path "$path")
        case /folders
            string replace -r -- '^' "$head" (__fish_complete_directories "$path")
        case '*'
            printf '%s\\n' $lines
    end
end
complete -c quorate -f -a '(__quorate_complete)'
`
}
