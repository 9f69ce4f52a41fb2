import { describe, expect, it } from 'vitest';
import type { EngineClient } from '../client/engine-client';
import type { LogRequest } from './logs';
import { LogReader } from './logs';

const stamp = '2027-01-02T03:04:05.000000000Z';

/** Reads one log from an engine that sends these chunks. */
async function read(chunks: readonly string[], more: Partial<LogRequest> = {}) {
  const asked: { route: string; since?: string }[] = [];
  let sent = 0;
  const source = (route: string) => ({
    async *logs(_: string, { since }: { since?: string }) {
      asked.push({ route, since });
      for (const chunk of chunks) {
        sent++;
        yield new TextEncoder().encode(chunk);
      }
    },
  });

  const client = { tasks: source('tasks'), containers: source('containers') } as unknown as EngineClient;
  const logs = await new LogReader(client).readAll([
    { id: 'a', isContainer: false, isTty: true, since: undefined, ...more },
  ]);
  return { log: logs.get('a'), asked, sent };
}

it('reads the times and the texts without their colours', async () => {
  expect((await read([`${stamp} \x1b[31mred\x1b[0m\n`, 'no time\n'])).log).toEqual({
    lines: [
      { time: Date.parse(stamp), text: 'red' },
      { time: undefined, text: 'no time' },
    ],
    isCut: false,
  });
});

it("asks for a task's or a container's lines, since a time in seconds", async () => {
  expect((await read([])).asked).toEqual([{ route: 'tasks', since: undefined }]);
  expect((await read([], { isContainer: true, since: 61_500 })).asked).toEqual([{ route: 'containers', since: '61' }]);
});

it('counts a log as unread if the engine sends its own error, but not if a program prints those words', async () => {
  const error = 'Error grabbing logs: node is not available\n';
  expect((await read([error])).log).toBeUndefined();
  expect((await read([`${stamp} ${error}`])).log?.lines).toHaveLength(1);
});

it('cuts a long line between words, so that no half of a password remains', async () => {
  const start = 'x'.repeat(1_990);
  expect((await read([`${start} plum-jam-77-and-more\n`])).log?.lines[0]?.text).toBe(start);
});

it('keeps the last 200 lines, and says that it cut the log', async () => {
  const { log } = await read(Array.from({ length: 250 }, (_, index) => `line ${index}\n`));
  expect(log).toMatchObject({ isCut: true, lines: { length: 200, 0: { text: 'line 50' } } });
});

it('keeps the newest lines of a wide log', async () => {
  const { log } = await read([...Array(199).fill(`${'x '.repeat(5_000)}\n`), 'the newest\n']);
  expect(log?.lines.at(-1)?.text).toBe('the newest');
});

it('hangs up on a start that never ends its line', async () => {
  const { log, sent } = await read(Array(50).fill('x '.repeat(50_000)), { part: 'start' });
  expect({ log, sent }).toEqual({ log: { lines: [], isCut: true }, sent: 4 });
});

describe('an engine whose answers hang', () => {
  const request = (id: string, node: string) => ({ id, node, isTty: true });

  /** Only the task `talks` sends a line, and only `ends` ends its answer. */
  function open() {
    const asked: string[] = [];
    async function* logs(id: string) {
      asked.push(id);
      if (id === 'talks') yield new TextEncoder().encode('first\nhalf of a passw');
      if (id !== 'ends') await new Promise(() => {});
    }
    return { asked, reader: new LogReader({ tasks: { logs } } as unknown as EngineClient) };
  }

  it('gives the whole lines that have arrived', async () => {
    expect(await open().reader.read(request('talks', 'a'), 50)).toMatchObject({
      lines: [{ text: 'first' }],
      isUnfinished: true,
    });
  });

  it("isn't asked again for a node that has never answered", async () => {
    const { asked, reader } = open();
    await reader.read(request('ends', 'busy'));
    for (const [id, node] of [
      ['1', 'silent'],
      ['2', 'silent'],
      ['3', 'busy'],
      ['4', 'busy'],
    ] as const)
      await expect(reader.read(request(id, node), 1)).rejects.toThrow('no answer');

    expect(asked).toEqual(['ends', '1', '3', '4']);
    expect(reader.silentNodes).toEqual(['silent']);
  });
});

it('reads the start of a cut log on request, and hangs up after it', async () => {
  const lines = Array.from({ length: 250 }, (_, index) => `line ${index}\n`);
  const { log, sent } = await read(lines, { needsStart: true });

  expect(log?.start).toMatchObject({ length: 200, 0: { text: 'line 0' } });
  expect(sent).toBe(450);
  expect((await read(lines)).asked).toHaveLength(1);
  expect((await read(lines, { needsStart: true, isProxy: true })).asked).toHaveLength(1);
});
