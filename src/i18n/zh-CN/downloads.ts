export const otherWays =
  '如果当前网络连不上该镜像站，请另外指定一个：quorate --mirror 网址。如果需要经过代理，请设置 http_proxy 和 https_proxy。'
