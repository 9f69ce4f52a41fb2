import { expect, it, onTestFinished, vi } from 'vitest';
import { listReleases } from './list-releases';
import { openSwarm, tagged } from './testing/machine';

const { newStack, dropAt } = await openSwarm();
const pair = (tag: number) => tagged({ a: tag, b: tag });

it('lists the newest release first, and its changes only if the one before it is kept', async () => {
  const stack = newStack();
  const commit = { hash: 'a'.repeat(40), hasEdits: true };
  for (const tag of [1, 2, 1]) await stack.deploy(pair(tag), { commit: { ...commit, ancestors: [] } });
  const history = await stack.history();
  const listOf = (records = history.records) =>
    listReleases({ ...history, records }, false).map(({ number, isRunning, changes }) => [
      number,
      isRunning,
      changes?.length,
    ]);

  expect(listOf()).toEqual([
    [3, true, 2],
    [2, false, 2],
    [1, false, 2],
  ]);
  expect(listOf(history.records.toSpliced(1, 1))).toEqual([
    [3, true, undefined],
    [1, false, 2],
  ]);
  expect(listReleases(history, false)[0]?.commit).toEqual(commit);
});

it('a release that stopped half way doesn’t run, and is being sent only while its run may live', async () => {
  const stack = newStack();
  await stack.deploy(pair(1));
  await stack.deploy(pair(2), { client: dropAt(2, false) });
  const history = await stack.history();
  onTestFinished(() => void vi.restoreAllMocks());

  function resultsAfter(minutes: number) {
    const now = Date.parse(history.cluster.time ?? '') + minutes * 60_000;
    vi.spyOn(Date, 'now').mockReturnValue(now);
    const cluster = { ...history.cluster, time: new Date(now).toISOString() };
    return listReleases({ ...history, cluster }, false).map(({ result, isRunning }) => [result, isRunning]);
  }
  expect(resultsAfter(0)).toEqual([
    ['sending', false],
    ['succeeded', false],
  ]);
  expect(resultsAfter(10)).toEqual([
    ['unfinished', false],
    ['succeeded', false],
  ]);
});
