import { en } from '../../../i18n/en/index.ts'
import { enhancePage } from './page.ts'

enhancePage({ locale: 'en', messages: en })
