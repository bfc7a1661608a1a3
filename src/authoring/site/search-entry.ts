/** The search index has this entry for each page. All fields are plain text, which the script has to escape. */
export interface SearchEntry {
  readonly file: string
  readonly chapter: string
  readonly title: string
  readonly text: string
}
