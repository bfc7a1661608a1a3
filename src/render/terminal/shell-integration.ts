/** A group in braces that begins with this command ends at its first failing command. */
export const stopOnError = 'stop_on_error'

/** This function prints a mark of OSC 633, which terminals hide. A line end becomes U+001F, and a long text is cut. */
const mark =
  String.raw`quorate_mark() { local text=@{2//$'\n'/$'\037'}; printf '\033]633;%s;%.8000s\007' "$1" "@{text//[$'\a\e']/}"; }`.replaceAll(
    '@',
    '$'
  )

/** The last line of the history is the command as it was entered, behind its number. */
const markCommand = 'quorate_mark E "$(HISTTIMEFORMAT= history 1)"'

/**
 * These variables prepare bash for the UI. They do not work if a `.bashrc` sets the same variables.
 * @param stopped the text that the shell prints when a block stops
 */
export const buildShellVariables = (stopped: string): Readonly<Record<string, string>> => ({
  PROMPT_COMMAND: [
    'quorate_status=$?',
    // The controllers' `.bashrc` keeps a repeated command out of the history, from which the marks take each command.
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
