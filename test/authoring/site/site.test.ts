import { cpSync, existsSync, globSync, readFileSync, statSync, writeFileSync } from 'node:fs'
import { basename, dirname, join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { removeTags } from '../../../src/authoring/site/markdown.ts'
import { buildSite } from '../../../src/authoring/site/site.ts'
import { requireClass } from '../../../src/class/store.ts'
import { renderSlips } from '../../../src/cli/commands/class/slips.ts'
import { routeCommand } from '../../../src/cli/vm/route.ts'
import { readLesson } from '../../../src/course/lesson/lesson.ts'
import { en } from '../../../src/i18n/en/index.ts'
import { appendJournal } from '../../../src/progress/journal/journal.ts'
import { locateHome } from '../../../src/progress/store/home.ts'
import { unescapeText } from '../../../src/render/html/markup.ts'
import { folderWith } from '../../support/folder.ts'
import { quorate } from '../../support/program.ts'
import { loadSharedCourse } from '../../support/shared-course.ts'

const course = await loadSharedCourse('labs')
const build = (hasAnswers: boolean) => buildSite(course, 'en', hasAnswers, async () => '')
const [learners, instructors] = [await build(false), await build(true)]

const textOf = (page = ''): string => unescapeText(removeTags(page.slice(page.indexOf('<main'))))

describe('the course as a site', () => {
  it.each([
    ['learners', learners],
    ['instructors', instructors]
  ])('for %s links to its own files only, and has no unfilled marks or open elements', (_, site) => {
    for (const [path, page] of [...site].filter(([name]) => name.endsWith('.html'))) {
      const links = [...page.matchAll(/(?:href="(?!https?:|#)|(?:src|action)=")([^"]*)"/g)]
      expect(
        links.map(([, link = '']) => join(dirname(path), link)).filter((link) => !site.has(link)),
        path
      ).toEqual([])
      expect(page, path).not.toMatch(/<script>|<iframe|\[\?|&lt;!--|\{\{\w+\}\}|[\ue000-\ue003]/)
      expect(page.match(/<(?:div|details)\b/g)?.length, path).toBe(page.match(/<\/(?:div|details)>/g)?.length)
    }
  })

  it('leads with "next" through each part of each lesson, its questions and its sheet', () => {
    const way = ['concepts.lesson.html']
    for (const file of way) way.push(...(learners.get(`en/${file}`)?.match(/(?<=rel="next" href=")[^"]*/) ?? []))
    expect(way.join(' ')).toMatch(
      /galera.lesson.html galera.lesson.install.html .*galera.questions.html galera.sheet.html rabbitmq.lesson.html.* production.html$/
    )
    const others = [...learners.keys()].filter((path) => /^zh-CN.*html$/.test(path) && !way.includes(basename(path)))
    expect(others).toEqual(['zh-CN/index.html', 'zh-CN/search.html', 'zh-CN/glossary.html'])
  })

  it('shows marked sample values, and no names of variables', () => {
    expect([...learners.values()].join()).not.toContain('‹')
    expect(learners.get('en/galera.questions.html')).toMatch(/Your cluster replicates <mark>\d+<\/mark> KiB/)
  })

  it('works a formula of the key out', () => {
    const [, workers, answer] =
      /Answer: 3 \* (\d+) \* 55 = (\d+)/.exec(textOf(instructors.get('en/galera.questions.html'))) ?? []
    expect(Number(answer)).toBe(165 * Number(workers))
  })

  it('folds the outcome of a prediction where it is asked, and marks the place of a block from a hint', () => {
    expect(learners.get('en/galera.lesson.accounts.html')).toMatch(
      /Prediction 1\..*<details class="fold"><summary>Show the outcome of prediction 1/s
    )
    expect(learners.get('en/galera.lesson.configure.html')).toMatch(/controller2<\/figcaption><p class="left-out">/)
    expect(`${learners.get('en/galera.lesson.configure.html')}${learners.get('en/search.js')}`).not.toMatch(
      /wsrep_node_name(?:<\/span>)? = controller2/
    )
  })

  it('has the same terms in both glossaries, each with a link to a lesson', () => {
    const [english = [], chinese = []] = ['en', 'zh-CN'].map(
      (locale) => learners.get(`${locale}/glossary.html`)?.match(/<dt .*?<\/dd>/gs) ?? []
    )
    expect(chinese).toHaveLength(english.length)
    expect([...english, ...chinese].filter((entry) => !entry.includes('.lesson.'))).toEqual([])
    expect(english.find((entry) => entry.includes('>gcache</dt>'))).toContain('href="galera.lesson.')
  })

  it('shows learners no answer, explanation, hint or solution', () => {
    const all = [...learners.values()].join()
    expect(all).not.toMatch(/<ins>|✔ Right|✔ Answer|Reference solution<|class="mistakes"/)
    expect(textOf(learners.get('en/galera.lesson.install.html'))).toContain('apt install -y ____ galera-4')
    const choices = course.labs.flatMap(({ quiz }) => quiz.flatMap((one) => (one.kind === 'choice' ? one.choices : [])))
    const plain = choices.map(({ explain }) => explain.en.trim()).filter((text) => /^[\w ,.]{60,}$/.test(text))
    expect(plain.length).toBeGreaterThan(50)
    expect(plain.filter((text) => all.includes(text))).toEqual([])
    const key = [...instructors.values()].join()
    expect(plain.filter((text) => !key.includes(text))).toEqual([])
  })

  it('has the same letters for choices in both editions, and the right one is not always the first', () => {
    const choicesIn = (page = '') => [...page.matchAll(/<li>(?:<p>)?([a-f]\) [^<\n]*)/g)].map(([, text]) => text)
    const page = instructors.get('en/galera.questions.html')
    expect(choicesIn(page)).toEqual(choicesIn(learners.get('en/galera.questions.html')))
    expect(page).toMatch(/[b-d]\) [^\n]*\s*<blockquote>\s*<p><strong>✔ Right/)
  })

  it('gives the instructor the filled gaps, the solution, and a first page for each lab', () => {
    expect(instructors.get('en/galera.lesson.install.html')).toContain('<ins>mariadb-server</ins> galera-4')
    expect(textOf(instructors.get('en/memcached.solutions.html'))).toContain('systemctl restart memcached')
    expect(instructors.get('en/galera.overview.html')).toMatch(
      /\d+ min.*Build a Galera cluster.*can end after this part: <a href="galera.lesson.[a-z-]+.html">.*B succeeds, A fails.*Usual mistakes.*was bootstrapped/s
    )
    for (const { id } of course.labs)
      expect(instructors.get('index.html')).toContain(`<li><a href="en/${id}.overview.html">`)
  })

  it('names the cause of each mistake with its controller, in Chinese too', () => {
    const listCauses = (locale: string) =>
      course.labs.flatMap(
        ({ id }) =>
          instructors.get(`${locale}/${id}.mistakes.html`)?.match(/(?<=<li>)(?:(?!<li>).)*?(?=<details><summary>)/gs) ??
          []
      )
    expect(listCauses('en').length).toBeGreaterThan(600)
    expect(listCauses('en').filter((cause) => /‹|…[.,:)]|: …/.test(cause))).toEqual([])
    expect(listCauses('zh-CN').filter((cause) => !/\p{sc=Han}/u.test(cause))).toEqual([])
  })

  it('lists the mistakes under the check that they fail, and not under a task that they may not belong to', () => {
    const headings = instructors.get('en/galera.mistakes.html')?.match(/<h2.*?<\/h2>/g) ?? []
    expect(headings.length).toBeGreaterThan(10)
    expect(headings.filter((heading) => !heading.includes('✖'))).toEqual([])
  })

  it('stops a sitting where the lessons say so', async () => {
    for (const lab of course.labs) {
      const inLesson = (await readLesson(lab, 'en')).filter(({ markdown }) => /in (two|three) sittings/.test(markdown))
      expect(lab.tasks.filter((task) => task.endsSitting).map(({ id }) => id)).toEqual(inLesson.map(({ task }) => task))
    }
  })
})

describe('quorate read --all', () => {
  const ownCourse = (rest = '') =>
    folderWith({ 'course.yaml': `extends: built-in\nid: own\ntitle: Own <b>\nlabs: [concepts, ntp]\n${rest}` })
  const exam = (closes: string, taught = true) =>
    `grading: { timeZone: UTC, exams: [{ id: quiz, labs: [ntp], opens: 2020-01-01, closes: ${closes}, minutes: 9, taught: ${taught} }] }`
  const write = async (courseFolder: string, folder: string, options: string[] = [], variables = {}) => {
    const call = ['--json', '--course', courseFolder, 'read', '--all', '--html', folder, ...options]
    const { code, stdout } = await quorate(call, { QUORATE_HOME: folderWith({}), ...variables })
    return { code, ...JSON.parse(stdout) }
  }
  const refused = (code: string) => ({ code: 2, error: { code } })

  it("writes an instructor's own lab in its one language", async () => {
    const own = join(folderWith({}), 'course')
    const site = folderWith({})
    expect(await quorate(['lint', own, '--new', 'web'])).toMatchObject({ code: 0 })
    expect(await write(own, site, ['--answers'])).toMatchObject({ code: 0, hasAnswers: true })
    expect(readFileSync(join(site, 'en/web.overview.html'), 'utf8')).toMatch(/Goals.*Usual mistakes/s)
  })

  it('removes the pages of a lab that exists only in an exam by now, and keeps other files', async () => {
    const site = folderWith({ 'en/notes.html': 'mine' })
    await write(ownCourse(), site)
    expect(globSync('*/ntp.{lesson,questions,sheet}.html', { cwd: site })).toHaveLength(6)
    expect(await write(ownCourse(exam('2020-01-02', false)), site)).toMatchObject({ code: 0, leftOut: ['ntp'] })
    expect(globSync('*/ntp.*', { cwd: site })).toEqual([])
    expect(readFileSync(join(site, 'en/search.js'), 'utf8')).not.toContain('ntp.lesson')
    expect(existsSync(join(site, 'en/notes.html'))).toBe(true)
    expect(readFileSync(join(site, 'index.html'), 'utf8')).toContain('<h1>Own &lt;b&gt;</h1>')
  })

  it('never mixes the editions, and replaces no file of somebody else', async () => {
    const [own, site] = [ownCourse(), folderWith({})]
    await write(own, site)
    expect(await write(own, site, ['--answers'])).toMatchObject(refused('site-other-edition'))
    writeFileSync(join(site, 'index.html'), 'mine')
    expect(await write(own, site)).toMatchObject(refused('site-would-replace'))
    expect(globSync('*/*.solutions.html', { cwd: site })).toEqual([])
  })

  it('is refused during an exam and on a desk', async () => {
    const [own, site, QUORATE_HOME] = [ownCourse(exam('2999-01-01')), folderWith({}), folderWith({})]
    expect(await write(own, site, ['--answers'])).toMatchObject(refused('site-in-exam'))
    await appendJournal(locateHome({ QUORATE_HOME }), { event: 'exam-begun', exam: 'quiz' })
    expect(await write(own, site, [], { QUORATE_HOME })).toMatchObject(refused('site-in-exam'))
    const desk = folderWith({})
    await quorate(['labs'], { QUORATE_HOME: desk })
    expect(
      await write(ownCourse(), site, ['--answers'], { QUORATE_HOME: desk, QUORATE_GATE: join(site, 'gate') })
    ).toMatchObject(refused('site-on-desk'))
    expect(globSync('*', { cwd: site })).toEqual([])
  })

  it('needs its folder, and runs outside of the virtual machine', async () => {
    for (const call of [['--all'], ['galera', '--answers']])
      expect(await quorate(['read', ...call])).toMatchObject({
        code: 2,
        stderr: expect.stringContaining('--all --html FOLDER')
      })
    expect(routeCommand('read', ['read', '--all', '--html', 'site'])).toBe('here')
  })
})

it('a slip has the login of one learner, as text', () => {
  const slip = {
    student: 's1',
    name: '<b>Ada',
    ssh: 'ssh -p 2201 root@a',
    password: 'first',
    hostKey: 'SHA256:x',
    link: ''
  }
  const page = renderSlips([slip, { ...slip, student: 's2', password: 'second', link: 'https://a/#b' }], {
    locale: 'en',
    messages: en
  })
  const [, first, second] = page.split('<section>')
  expect(first).toMatch(/&lt;b&gt;Ada \(s1\).*ssh -p 2201 root@a.*first.*SHA256:x/s)
  expect(first).not.toMatch(/second|In a browser/)
  expect(second).toMatch(/https:\/\/a\/#b.*second/s)
})

it('class list --slips writes the passwords into a private file, and prints none', async () => {
  const QUORATE_HOME = folderWith({})
  cpSync('test/fixtures/released/class-1', join(QUORATE_HOME, 'class'), { recursive: true })
  const { password = '' } = (await requireClass(locateHome({ QUORATE_HOME }))).learners[0] ?? {}
  const file = join(QUORATE_HOME, 'slips.html')
  const { code, stdout, stderr } = await quorate(['class', 'list', '--slips', file], { QUORATE_HOME })
  expect([code, statSync(file).mode & 0o777]).toEqual([0, 0o600])
  expect(readFileSync(file, 'utf8')).toContain(`<code>${password}</code>`)
  expect(stdout + stderr).not.toContain(password)
})
