/** Every failed download gets this advice. */
export const otherWays =
  'If this network blocks the mirror, name another one: quorate --mirror URL. Behind a proxy, set http_proxy and https_proxy.'
