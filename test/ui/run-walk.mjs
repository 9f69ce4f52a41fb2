// Runs the steps of one walk (a UI test), and prints their results at the end.
import path from 'node:path';
import { Workbench } from './workbench.mjs';

class StepFailed extends Error {}

/** The timeout of a step in milliseconds, so that a hanging step doesn't block the other walks. */
const patience = 5 * 60_000;

function limited(promise, what) {
  let timer;
  const late = new Promise((_, reject) => {
    timer = setTimeout(() => reject(new Error(`${what} did not end within ${patience / 60_000} minutes`)), patience);
  });
  return Promise.race([promise, late]).finally(() => clearTimeout(timer));
}

const seconds = (since) => `${((Date.now() - since) / 1000).toFixed(1)} s`;

/**
 * Runs one walk in the window `given`, or in a new window. Returns the numbers of passed and failed steps, and also the
 * window if `keeps` is set and no step failed.
 */
export async function runWalk({ name, default: walk, options, Place = Workbench }, { given, keeps = false } = {}) {
  const began = Date.now();
  const lines = ['', name];
  let workbench = given;
  let passed = 0;
  let failed = 0;
  let failedStep;
  const step = async (title, body) => {
    const start = Date.now();
    try {
      await limited(body(), 'the step');
    } catch (error) {
      failed++;
      failedStep = title;
      lines.push(`  FAILED ${title}`, String(error.stack ?? error));
      await workbench?.page
        .screenshot({ path: path.join(workbench.shotsDir, 'failed.png'), timeout: 10_000 })
        .catch(() => {});
      throw new StepFailed(title);
    }
    passed++;
    lines.push(`  ok ${title} (${seconds(start)})`);
  };
  try {
    if (workbench) await workbench.handOver({ name, ...options });
    else workbench = await Place.open({ name, ...options });
    await walk(workbench, step);
    if (passed === 0) throw new Error('the walk took no step');
  } catch (error) {
    if (!(error instanceof StepFailed)) {
      failed++;
      lines.push(`  FAILED ${name}`, String(error.stack ?? error));
    }
  }
  const hadWindow = Boolean(workbench);
  if (failed > 0 || !keeps) {
    await limited(Promise.resolve(workbench?.close({ keepLogs: failed > 0 })), 'closing').catch((error) =>
      lines.push(String(error)),
    );
    workbench = undefined;
  }
  if (failed > 0 && hadWindow) lines.push(`  pictures and logs: out/shots/${name}`);
  console.log([...lines, `  ${seconds(began)}`].join('\n'));
  return { passed, failed, failedStep, workbench };
}
