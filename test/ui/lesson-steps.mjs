/** Scrolls a lesson's notebook down until it shows a cell's status item with this text, and returns that item. */
async function scrollTo(workbench, text) {
  const { page } = workbench;
  const notebook = page.locator('.notebookOverlay:visible').first();
  const item = page.locator('.cell-status-item:visible', { hasText: text }).first();

  await workbench.until(async () => {
    const [frame, box] = [await notebook.boundingBox(), (await item.isVisible()) && (await item.boundingBox())];
    if (box && box.y > frame.y + 30 && box.y + box.height < frame.y + frame.height) return true;

    await notebook.hover({ position: { x: 8, y: 100 } });
    for (let turn = 0; turn < 2; turn++) await page.mouse.wheel(0, box && box.y < frame.y + 40 ? -120 : 120);
    return false;
  }, `"${text}" to be in view`);
  return item;
}

/** Presses *Do It for Me* in the lesson's next step, and waits until that step is done. */
export async function doStep(workbench) {
  const item = await scrollTo(workbench, 'Do It for Me');
  const index = await item.evaluate((element) => element.closest('.monaco-list-row').dataset.index);
  await item.click();

  const next = workbench.page.locator(`.monaco-list-row[data-index="${index}"] .cell-status-item:visible`);
  await next.filter({ hasText: /^\s*Done/ }).waitFor({ state: 'attached' });
}
