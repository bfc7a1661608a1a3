import { describe, expect, it } from 'vitest'
import { key, Window } from '../window.ts'

describe('the controllers', () => {
  it('are asked often only while the pane of the cluster shows', async () => {
    const window = await Window.open({ size: { columns: 120, rows: 36 } })
    await window.shows('Quorum')
    window.press(key.enter)
    await window.shows('1/3', 'Cluster')
    await window.waitFor(() => window.machines.live.isShown)
    // Only the lesson shows.
    window.press('z')
    await window.waitFor(() => !window.machines.live.isShown)
    window.press('z')
    await window.waitFor(() => window.machines.live.isShown)
  })

  it("run the scripts of a lab's rows only while that lab is open", async () => {
    const window = await Window.open({ course: 'shipped', lab: 'ovn', locale: 'zh-CN' })
    const { live } = window.machines
    await window.waitFor(() => live.labRows.length > 0)
    expect(live.labRows[0]).toEqual({
      title: '北向数据库',
      run: expect.stringContaining('cluster/status'),
      args: ['nb', 'OVN_Northbound']
    })
    window.press(key.escape)
    await window.waitFor(() => live.labRows.length === 0)
  })
})
