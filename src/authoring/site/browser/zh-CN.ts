import { zhCN } from '../../../i18n/zh-CN/index.ts'
import { enhancePage } from './page.ts'

enhancePage({ locale: 'zh-CN', messages: zhCN })
