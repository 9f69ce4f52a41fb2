/** Measures the heap during 200 previews of 20 services. Goal: it stays flat once the first previews have warmed it up. */
import v8 from 'node:v8';
import vm from 'node:vm';
import { tryPreview } from '../src/extension/preview/model/try-preview';
import { nodeTimers } from '../src/simulation/engine/listeners/host-timers';
import type { Result } from './result';
import { nginxSettings, stackText } from './sites';

const warmUp = 20;
const previews = 200;

async function preview(edit: number): Promise<void> {
  const stack = stackText(`db${(edit % 6) + 1}`);
  const read = async (file: string) =>
    new TextEncoder().encode(file.endsWith('.yml') ? stack : `${nginxSettings} # ${edit}`);
  const sources = [{ stack: 'shop', files: ['/shop/stack.yml'], env: {} }];

  const { connections } = await tryPreview({
    own: 'shop',
    sources,
    read,
    host: nodeTimers,
    signal: new AbortController().signal,
  });
  if (!connections.some(({ result }) => result === 'fails')) throw new Error('The edit broke no connection.');
}

async function usedMegabytes(): Promise<number> {
  v8.setFlagsFromString('--expose-gc');
  for (let round = 0; round < 3; round++) {
    await new Promise((done) => setTimeout(done, 100));
    vm.runInNewContext('gc')();
  }
  return process.memoryUsage().heapUsed / 2 ** 20;
}

export default async function bench(): Promise<Result[]> {
  for (let edit = 0; edit < warmUp; edit++) await preview(edit);
  const before = await usedMegabytes();

  for (let edit = warmUp; edit < warmUp + previews; edit++) await preview(edit);
  const value = await usedMegabytes();

  return [{ name: `heap after ${previews} previews`, value, unit: 'MB', anchor: 'before them', anchorValue: before }];
}
