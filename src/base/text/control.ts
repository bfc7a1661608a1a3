/**
 * This pattern matches control characters that a terminal acts on (C0 except tab and line feed, DEL, C1),
 * characters that reverse or hide text (direction marks, zero width, tags), and lone surrogates.
 */
const unsafe =
  // biome-ignore lint/suspicious/noControlCharactersInRegex: control characters are what is looked for
  /[\x00-\x08\x0b-\x1f\x7f-\x9f\u00ad\u061c\u180e\u200b\u200e\u200f\u2028-\u202e\u2060-\u206f\ufeff\ufff9-\ufffb]|[\u{e0000}-\u{e0fff}]|\p{Surrogate}/gu

/**
 * This pattern matches joiners (U+200C, U+200D), except within an emoji, or within a word of a script
 * whose spelling needs joiners, such as Persian and Hindi.
 */
const strayJoiners =
  /(?<!\ufe0f|[\p{Script=Arabic}\p{Script=Devanagari}\p{Script=Bengali}\p{Script=Gujarati}\p{Script=Tamil}\p{Script=Telugu}\p{Script=Kannada}\p{Script=Malayalam}\p{Script=Sinhala}\p{Emoji_Modifier}\p{Extended_Pictographic}])[\u200c\u200d]|[\u200c\u200d](?![\p{L}\p{M}\p{Extended_Pictographic}])/gu

/**
 * This pattern matches whole escape sequences, in their ESC or C1 form: CSI with parameters; OSC, DCS, SOS, PM and APC
 * with their content if they end on the same line; and the short sequences.
 */
const sequences =
  // biome-ignore lint/suspicious/noControlCharactersInRegex: control characters are what is looked for
  /(?:\x1b\[|\x9b)[0-?]*[ -/]*[@-~]|(?:\x1b[\]PX^_]|[\x90\x98\x9d-\x9f])[^\x07\x1b\x9c\n]*(?:\x07|\x1b\\|\x9c)|\x1b[ -/]*[0-~]/g

/** Makes text from outside safe for a terminal. Nothing in the result moves the cursor, colours or hides text. */
export const stripControl = (text: string): string => {
  const stripped = text.replaceAll('\r\n', '\n').replace(sequences, '').replace(unsafe, '')
  return /[\u200c\u200d]/.test(stripped) ? stripped.replace(strayJoiners, '') : stripped
}

/** Removes control characters except line feeds and tabs. */
export const removeControls = (text: string): string => text.replace(/(?![\n\t])\p{Cc}/gu, '')

/** A terminal acts on these characters. A check may expect a line end, a tab or a zero byte, so those stay. */
// biome-ignore lint/suspicious/noControlCharactersInRegex: control characters are what is looked for
const commands = /[\x01-\x08\x0b\x0c\x0e-\x1f\x7f-\x9f]/g

/** Removes only the commands for a terminal from a course's text. Other characters may matter to a check. */
export const stripEscapes = (text: string): string => text.replace(sequences, '').replace(commands, '')
