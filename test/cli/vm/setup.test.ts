import { existsSync, writeFileSync } from 'node:fs'
import { describe, expect, it } from 'vitest'
import { folderWith } from '../../support/folder.ts'
import { computerWith } from './computer.ts'

describe('a computer with too little memory for the virtual machine', () => {
  it('is told so before anything is made', async () => {
    const { quorate, calls, file } = computerWith('lima', folderWith({ memory: '3.8' }), [])
    expect(await quorate('up')).toMatchObject({ code: 3, stderr: expect.stringContaining('has 4 GB of memory') })
    expect(calls()).toEqual([])
    expect(existsSync(file('state'))).toBe(false)
  })
})

describe('a virtual machine behind a proxy', () => {
  it('gets the remembered mirror and the proxy, whose password is not shown, and opens a shell after a failure', async () => {
    const installationFails = 'case "$*" in *" sh /root/lab-host.sh"*) echo "copies $WSLENV"; exit 100 ;; esac'
    const computer = computerWith('wsl', folderWith({}), ['/bin/sh', '-c', installationFails, 'sh'])
    const { quorate, calls, file, environment } = computer
    computer.addProgram('bin/npm', ': >"$5/quorate.tgz"')
    writeFileSync(file('state'), 'Stopped')
    const proxy = { http_proxy: undefined, HTTP_PROXY: 'ada:hunter2@proxy.example:3128', https_proxy: '', no_proxy: '' }
    Object.assign(environment, { ...proxy, QUORATE_MIRROR: '', WSLENV: '' })
    expect(await quorate('course', '--mirror', 'https://mirror.example')).toMatchObject({ code: 0 })

    const { code, stdout, stderr } = await quorate('up')
    expect(code).toBe(3)
    expect(stderr).toMatch(/env QUORATE_MIRROR=https:\/\/mirror.example\/debian .*sh \/root\/lab-host.sh/)
    expect(stderr).toContain('copies http_proxy/u')
    expect(stdout + stderr + calls().join()).not.toContain('hunter2')

    expect(await quorate('vm', 'shell')).toMatchObject({ code: 0 })
    expect(calls()).toContainEqual(expect.stringMatching(/--user root .* exec bash --login$/))
  })
})
