/** Measures the heap during 200 previews of 20 services. Goal: it stays flat, apart from the code that V8 compiles. */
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

async function usedMegabytes() {
  v8.setFlagsFromString('--expose-gc');
  for (let round = 0; round < 3; round++) {
    await new Promise((done) => setTimeout(done, 100));
    vm.runInNewContext('gc')();
  }

  const { code_and_metadata_size, bytecode_and_metadata_size } = v8.getHeapCodeStatistics();
  const code = (code_and_metadata_size + bytecode_and_metadata_size) / 2 ** 20;
  return { code, data: process.memoryUsage().heapUsed / 2 ** 20 - code };
}

export default async function bench(): Promise<Result[]> {
  for (let edit = 0; edit < warmUp; edit++) await preview(edit);
  const before = await usedMegabytes();

  for (let edit = warmUp; edit < warmUp + previews; edit++) await preview(edit);
  const after = await usedMegabytes();

  return (['data', 'code'] as const).map((part) => ({
    name: `${part} in the heap after ${previews} previews`,
    value: after[part],
    unit: 'MB',
    anchor: 'before them',
    anchorValue: before[part],
  }));
}
