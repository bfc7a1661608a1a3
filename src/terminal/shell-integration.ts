/** The first command of a group in braces. The group then ends at its first failing command. */
export const stopOnError = 'stop_on_error'

/**
 * Variables that prepare bash for the UI. Nothing of this works where a `.bashrc` sets these variables itself.
 * @param stopped what the shell says when a block stops
 */
export const shellEnvironment = (stopped: string): Readonly<Record<string, string>> => ({
  PROMPT_COMMAND: [
    // With the marks of OSC 133 around prompts and commands, checks run again when a command has ended.
    String.raw`printf '\033]133;D;%s\007\033]133;A\007' "$?"`,
    // `set -e` would end the shell. An interrupt ends only the present group of commands.
    String.raw`${stopOnError}() { trap 'printf "\n%s\n%.200s" "$QUORATE_STOPPED" "$BASH_COMMAND" >&2; kill -INT $$' ERR; }`,
    'trap - ERR'
  ].join('; '),
  PS0: String.raw`\e]133;C\a`,
  QUORATE_STOPPED: stopped
})
