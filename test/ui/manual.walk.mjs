// Reads the installed manual and the extension's details page.
import assert from 'node:assert/strict';

export const follows = 'dryrun';
export const options = { theme: 'light', viewport: { width: 1366, height: 768 } };

const frontPage = '#the-swarmscope-manual';

export default async function walk(workbench, step) {
  async function follow(page, target, selector) {
    await page.locator(`a[data-href="${target}"]`).first().click();
    return workbench.webview(selector);
  }

  await step('links lead from the front page of the manual to the fix of a code, and back', async () => {
    await workbench.runCommand('Swarmscope: Open the Manual');
    const front = await workbench.webview(frontPage);
    await workbench.shot('front');

    const index = await follow(front, 'reference/README.md', 'h1#reference');
    const causes = await follow(index, 'causes.md', '#crash-loop');
    await workbench.shot('codes');

    await follow(causes, '#ambiguous-name', '#ambiguous-name');
    const isInView = (heading) => Math.abs(heading.getBoundingClientRect().top) < innerHeight;
    await workbench.until(() => causes.locator('#ambiguous-name').evaluate(isInView), 'the section of the code');
    await workbench.shot('code');

    await follow(causes, '../README.md', frontPage);
  });

  await step('a tutorial shows its pictures', async () => {
    const tutorial = await follow(await workbench.webview(frontPage), 'tutorials/discovery.md', 'img');
    const areLoaded = (pictures) => pictures.length > 0 && pictures.every(({ naturalWidth }) => naturalWidth > 0);
    await workbench.until(() => tutorial.locator('img').evaluateAll(areLoaded), 'the pictures');

    await tutorial.locator('img').first().scrollIntoViewIfNeeded();
    await workbench.shot('tutorial');
  });

  await step('the details page names the manual, and has neither build steps nor dead links', async () => {
    await workbench.runCommand('View: Show Extensions');
    await workbench.page.locator('.extension-list-item', { hasText: 'Swarmscope' }).first().click();
    const details = await workbench.webview('strong:text("Swarmscope: Open the Manual")');
    await workbench.shot('details');

    assert.doesNotMatch(await details.locator('body').innerText(), /npm ci/);
    const dead = details.locator('a:not([href^="https:"], #scroll-to-top), img:not([src^="https:"])');
    assert.equal(await dead.count(), 0);
  });

  await step('the gear menu of the details page opens the manual', async () => {
    await workbench.page.locator('.extension-editor .extension-action.manage').click();
    await workbench.menuItem('Open the Manual');
    await workbench.webview(frontPage);
  });
}
