/** Runs a workflow and returns its number of clicks and entries. An entry is typed text plus Enter. */
export async function countActions({ page }, journey) {
  const watch = () => {
    if (globalThis.actions === undefined) {
      addEventListener('pointerdown', (event) => event.isTrusted && globalThis.actions++, true);
      addEventListener(
        'keydown',
        (event) => event.isTrusted && /^(Enter|F1)$/.test(event.key) && globalThis.actions++,
        true,
      );
    }
    globalThis.actions = 0;
  };
  await page.evaluate(watch);
  const frames = [page];
  // A webview has its own events, so the workflow must register each webview that it uses.
  await journey(async (frame) => {
    frames.push(frame);
    await frame.evaluate(watch);
  });
  const counts = await Promise.all(frames.map((frame) => frame.evaluate(() => globalThis.actions)));
  return counts.reduce((sum, count) => sum + count);
}
