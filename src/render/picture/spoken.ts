// A screen reader gets the picture of a cluster as sentences.

import type { Messages } from '../../i18n/messages.ts'
import { countHolders, type Picture, type PictureNode, pictureServices, serviceNames } from './state.ts'

/** Describes the users, and a VIP that has no holder or several holders. */
export const describeHead = (picture: Picture, { picture: words, cli }: Messages): string =>
  cli.sentences([
    ...(countHolders(picture) > 1 ? [words.holders(countHolders(picture))] : []),
    ...(picture.users ? [words.users[picture.users]] : [])
  ])

/** A service that runs, or of which nothing is known, is not worth a sentence. */
export const describeNode = (node: PictureNode, { picture: words, cli }: Messages): string =>
  cli.sentences([
    words.spoken.node(node),
    ...(node.vote ? [words.spoken.vote(node.vote)] : []),
    ...pictureServices.flatMap((service) => {
      const word = node.services?.[service] ?? 'unknown'
      if (word === 'runs' || word === 'unknown') return []
      return words.spoken.service({ service: serviceNames[service], state: words.services[word] })
    }),
    ...(node.resources?.length ? [words.spoken.resources(node.resources.join(', '))] : [])
  ])

export const describeCut = ({ sides }: Picture, { picture: words }: Messages): string =>
  sides.length > 1 ? words.spoken.cut(sides.map((side) => words.joinNames(side.map((at) => `controller${at}`)))) : ''

export const describePicture = (picture: Picture, messages: Messages): readonly string[] =>
  [
    describeHead(picture, messages),
    describeCut(picture, messages),
    ...picture.nodes.map((node) => describeNode(node, messages))
  ].filter((sentence) => sentence !== '')
