import { execFileSync, spawnSync } from 'node:child_process'
import { readFileSync, rmSync } from 'node:fs'
import { join } from 'node:path'
import { describe, expect, it } from 'vitest'
import { listRecipeFiles, recipeFolder } from '../../../src/engines/image/recipe.ts'
import { buildEquipScript } from '../../../src/engines/vagrant/equip.ts'

describe('the script that turns a machine from a public box into a controller', () => {
  it('is valid for a shell', async () => {
    const { status, stderr } = spawnSync('sh', ['-n'], {
      input: await buildEquipScript(recipeFolder, 13),
      encoding: 'utf8'
    })
    expect({ status, stderr }).toEqual({ status: 0, stderr: '' })
  })

  it('contains every file of the recipe unchanged', async () => {
    const script = await buildEquipScript(recipeFolder, 13)
    const unpacking = script.slice(0, script.indexOf("\nbase='"))
    const folder = execFileSync('sh', { input: `${unpacking}\nprintf %s "$recipe"`, encoding: 'utf8' })
    const paths = (await listRecipeFiles(recipeFolder)).filter((path) => !path.startsWith('templates'))
    expect(paths).toContain('customize.sh')
    for (const path of paths)
      expect(readFileSync(join(folder, path), 'utf8')).toBe(readFileSync(join(recipeFolder, path), 'utf8'))
    rmSync(folder, { recursive: true })
  })
})
