/** The first command of a group in braces. The group then ends at its first failing command. */
export const stopOnError = 'stop_on_error'

/** Prints a mark of OSC 633, which terminals do not show. A line end in it becomes U+001F, and a long text is cut. */
const mark =
  String.raw`quorate_mark() { local text=@{2//$'\n'/$'\037'}; printf '\033]633;%s;%.8000s\007' "$1" "@{text//[$'\a\e']/}"; }`.replaceAll(
    '@',
    '$'
  )

/** The last line of the history is the command as it was entered, behind its number. */
const markCommand = 'quorate_mark E "$(HISTTIMEFORMAT= history 1)"'

/**
 * Variables that prepare bash for the UI. Nothing of this works where a `.bashrc` sets these variables itself.
 * @param stopped what the shell says when a block stops
 */
export const buildShellVariables = (stopped: string): Readonly<Record<string, string>> => ({
  PROMPT_COMMAND: [
    'quorate_status=$?',
    // The controllers' `.bashrc` keeps a repeated command out of the history, and the marks take each command from there.
    'HISTCONTROL= HISTIGNORE=',
    mark,
    // A command with a syntax error never begins.
    markCommand,
    // With the marks of OSC 133 around prompts and commands, checks run again when a command has ended.
    String.raw`printf '\033]133;D;%s\007\033]133;A\007' "$quorate_status"`,
    // `set -e` would end the shell. An interrupt ends only the present group of commands.
    String.raw`${stopOnError}() { trap 'quorate_mark F "$? $BASH_COMMAND" >&2; printf "\n%s\n%.200s" "$QUORATE_STOPPED" "$BASH_COMMAND" >&2; kill -INT $$' ERR; }`,
    'trap - ERR'
  ].join('; '),
  PS0: String.raw`$(${markCommand} 2>/dev/null)\e]133;C\a`,
  QUORATE_STOPPED: stopped
})
