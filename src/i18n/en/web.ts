export const web = {
  serving: (url: string) =>
    `The class is at ${url}. Ctrl-C stops this; desks keep their screens.\nThe links of the learners: quorate class list --out logins.csv\nThe link of your room: quorate class link --room`,
  selfSigned:
    'The certificate is self-signed, so browsers will warn, and only this machine can connect. For a class, see docs/classes.md.',
  room: 'the room',
  opened: 'connected',
  closed: 'disconnected',
  notReloaded: (file: string, detail: string) =>
    `${file} has changed and cannot be used, so its old content stays in use: ${detail}`,
  revoked: 'revoked; --renew makes a new link',
  renewed: 'The old link no longer works, and its open terminal is closed.',
  page: {
    keys: 'Keys',
    tools: 'Tools',
    copy: 'Copy',
    paste: 'Paste',
    smaller: 'Smaller text',
    larger: 'Larger text',
    theme: 'Light or dark',
    fullScreen: 'Full screen',
    files: 'Files',
    help: 'Help',
    logOut: 'Log out',
    again: 'Connect now',
    close: 'Close',
    screenReader: 'I use a screen reader',
    aboutFiles:
      'Your submissions and reports are listed here. To make one, leave Quorate with q, and run «quorate submit --student YOUR-ID --out work.quorate» or «quorate grade --out report.html».',
    needsScript: 'This terminal needs JavaScript.',
    advice: [
      'F6 moves from the terminal to these buttons.',
      'To select text inside Quorate, hold Shift (on a Mac: Option) and drag. Ctrl-C copies a selection, and Ctrl-V pastes (on a Mac: Cmd-V). Without a selection, Ctrl-C stops the running command.',
      'Your browser keeps Ctrl-W, Ctrl-T and Ctrl-N for itself. Press the button Ctrl, and then the letter. In full screen, Chrome and Edge pass these keys on.',
      'You can reload or close this page. Your desk keeps its screen for an hour.',
      'Your link is a password. Do not share it, and log out on a computer that others use.'
    ] as readonly string[]
  },
  /** These notices stand above the terminal, and are also sent with refusals. */
  notices: {
    connecting: 'Connecting…',
    lost: 'The connection is lost. This page keeps trying; your desk keeps its screen.',
    ended: 'The terminal has ended, or your desk was opened with ssh.',
    replaced: 'This link was opened in another window.',
    revoked: 'Your instructor has replaced or revoked this link. Ask for the new one.',
    unreachable: 'Your desk does not answer. The class may be closed at this time. This page keeps trying.',
    'other-key':
      'The machine that answers does not have the ssh key of your desk, so nothing was sent to it. Ask your instructor to run: quorate class add',
    'other-password':
      'Your desk refuses its password, probably because it was changed there. Ask your instructor to run: quorate class password',
    'too-often': 'This link has opened more than 10 terminals or downloads in a short time. Wait a few seconds.',
    'too-much': 'The terminal was closed because more than 4 MB were waiting to be read.',
    'no-link': 'Open the personal link that your instructor gave you. If it no longer works, ask for a new one.',
    'wrong-link':
      'This link is not valid. Check that you have copied all of it. If you have, ask your instructor for a new one.',
    'too-many-wrong':
      'This link is not valid, and too many wrong links came from your address. Ask your instructor for a new one.',
    'other-origin':
      'This request comes from another address than that of the class. Open the link that your instructor gave you.',
    absent: 'There is no such page or file, or the file is larger than 16 MB.',
    'logged-out': 'You are logged out. Open your link to go on.',
    'no-clipboard':
      'The browser does not let this page use the clipboard. Use Ctrl-V (on a Mac: Cmd-V) or the menu of the browser.',
    'press-copy': 'To copy what you have selected, press the button Copy.',
    spoken: 'If Quorate is open already, leave it with q, and start it again with: quorate --screen-reader'
  }
} as const

export const webErrors = {
  'web-listen-form': (p: { listen: string }) => ({
    message: `${p.listen} is not a port, or an address with a port.`,
    fix: 'Write --listen 8440, or --listen 0.0.0.0:443.'
  }),
  'web-url': (p: { url: string }) => ({
    message: `${p.url} is not an HTTPS address without a path.`,
    fix: 'Write it as --url https://lab.example.edu. The class needs a host name or a port of its own.'
  }),
  'web-needs-key': (_: object) => ({
    message: 'A certificate and its key belong together.',
    fix: 'Give both --cert FILE and --key FILE.'
  }),
  'web-needs-certificate': (_: object) => ({
    message: 'Other machines may only connect with a certificate that their browsers trust.',
    fix: 'Give --cert FILE and --key FILE, or --behind-proxy if your own proxy has the certificate.'
  }),
  'web-needs-url': (_: object) => ({
    message: 'The links need the address under which browsers reach this machine.',
    fix: 'Give it with --url, for example --url https://lab.example.edu.'
  }),
  'web-certificate': (p: { detail: string }) => ({
    message: `The certificate or its key cannot be used: ${p.detail}`,
    fix: 'Both have to be PEM files that you may read, and the key must have no passphrase.'
  }),
  'web-listen': (p: { address: string; detail: string }) => ({
    message: `Cannot listen on ${p.address}: ${p.detail}`,
    fix: 'Choose another address with --listen. A port below 1024 needs root, or a proxy in front.'
  }),
  'web-whose-link': (_: object) => ({
    message: 'It is not clear whose link you mean.',
    fix: 'Name learners, or give --room. All links are in: quorate class list --out logins.csv'
  }),
  'web-never-served': (_: object) => ({
    message: 'Links need the address of the class, which is not known yet.',
    fix: 'Start quorate class web first.'
  })
} as const
