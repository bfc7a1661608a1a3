/** Operating systems and editors create files and folders with these names, without being asked. */
const patterns: readonly RegExp[] = [
  // Hidden files include `.git`, Vim's `.NAME.swp`, and a Mac's `.DS_Store` and `._NAME`.
  /^\.(?!\.?$)/,
  /^(?:__MACOSX|Icon\r)$/,
  // WSL shows the mark of a download as a separate file, perhaps with a private character in place of the colon.
  /^(?:Thumbs\.db|ehthumbs\.db|desktop\.ini|\$RECYCLE\.BIN)$|[:\uf03a]Zone\.Identifier$/i,
  // These are the backups and locks of Emacs, Vim, nano and Microsoft Office.
  /~$|^#.*#$|\.sw[op]$|^~\$/
]

/** Tells whether a file or folder with this name is no part of a course, and no submission. */
export const isLeftBehind = (name: string): boolean => patterns.some((pattern) => pattern.test(name))
