// Builds the image that several tests share. Two tests that begin at the same time would each build the image.

import { controllerImage, ownArchitecture } from '../support/debian.ts'

await controllerImage(ownArchitecture)
