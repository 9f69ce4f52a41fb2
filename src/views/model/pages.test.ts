import { describe, expect, it } from 'vitest';
import type { TaskExplanation } from '../../api';
import { adviceFor } from './advice';
import { age } from './age';
import { explanationPage } from './explain';
import { logLines, splitLine } from './logs';
import { escapeMarkdown, markdownCode } from './markdown';

const pending: TaskExplanation = {
  taskID: 't1',
  serviceID: 's1',
  at: '2026-01-01T00:00:05.000000000Z',
  outcome: 'pending',
  message: 'no suitable node (insufficient resources on 1 node; 1 node not available for new tasks)',
  nodes: [
    {
      nodeID: 'n1',
      hostname: 'swarm-1',
      eligible: false,
      verdicts: [
        { filter: 'Ready', enabled: true, passed: true },
        { filter: 'Resource', enabled: true, passed: false, value: '0.5 of 2 CPUs free' },
        { filter: 'Plugin', enabled: false, passed: true },
      ],
    },
    {
      nodeID: 'n2',
      hostname: 'swarm_2',
      eligible: false,
      verdicts: [{ filter: 'Ready', enabled: true, passed: false }],
    },
  ],
  remedies: ['Reserve less than 0.5 CPUs'],
};

describe("the page that explains a task's scheduling", () => {
  it("a pending task's page shows each node's result for each active filter, and the remedies", () => {
    const page = explanationPage('web.1', pending);
    expect(page).toContain('# Why web\\.1 is pending');
    expect(page).toContain('> no suitable node \\(insufficient resources on 1 node');
    expect(page).toContain('| Node | Ready | Resource |');
    expect(page).toContain('| swarm\\-1 | ✓ | ✗ 0\\.5 of 2 CPUs free |');
    expect(page).toContain('| swarm\\_2 | ✗ | – |');
    expect(page).toContain('- Reserve less than 0\\.5 CPUs');
    expect(page).not.toContain('Plugin');
  });

  it("SCHED-40: a task's page says why the scheduler chose its node", () => {
    const page = explanationPage('web.1', {
      ...pending,
      outcome: 'assigned',
      message: 'scheduler assigned task to node',
      nodes: pending.nodes.map((node, i) => ({
        ...node,
        eligible: true,
        rank: { recentFailures: 0, serviceTasks: i, totalTasks: 2 },
      })),
      chosen: { nodeID: 'n1', by: 'service tasks' },
      remedies: [],
    });
    expect(page).toContain('The scheduler chose **swarm\\-1**, because it ran the fewest tasks of this service.');
    expect(page).toContain('| **swarm\\-1** ← | 0 | 0 | 2 |');
  });
});

describe('parsing logs', () => {
  const frame = (stream: number, text: string): Uint8Array => {
    const payload = new TextEncoder().encode(text);
    const bytes = new Uint8Array(8 + payload.length);
    bytes[0] = stream;
    new DataView(bytes.buffer).setUint32(4, payload.length);
    bytes.set(payload, 8);
    return bytes;
  };
  async function* chunks(bytes: Uint8Array, size: number): AsyncGenerator<Uint8Array> {
    for (let at = 0; at < bytes.length; at += size) yield bytes.slice(at, at + size);
  }
  const join = (...parts: Uint8Array[]): Uint8Array => Uint8Array.from(parts.flatMap((part) => [...part]));

  it('API-61: splits multiplexed logs into stdout and stderr lines, for any chunk size', async () => {
    const bytes = join(frame(1, 'one\ntw'), frame(2, 'bad\n'), frame(1, 'ö\nend'));
    for (const size of [1, 3, 1_000]) {
      const lines = [];
      for await (const line of logLines(chunks(bytes, size))) lines.push(`${line.stream}: ${line.text}`);
      expect(lines).toEqual(['stdout: one', 'stderr: bad', 'stdout: twö', 'stdout: end']);
    }
  });

  it("API-32: parses the timestamp and the task ID from a log line's details", () => {
    const details = 'com.docker.swarm.node.id=n,com.docker.swarm.service.id=s,com.docker.swarm.task.id=t7';
    expect(splitLine(`${details} GET / 200`)).toEqual({ taskID: 't7', text: 'GET / 200' });
    expect(splitLine(`2030-01-02T03:04:05.678901234Z ${details}   at main`)).toEqual({
      time: '2030-01-02T03:04:05.678Z',
      taskID: 't7',
      text: '  at main',
    });
    expect(splitLine('plain')).toEqual({ text: 'plain' });
  });
});

describe('texts in the views', () => {
  it('formats an age as "just now", or in whole minutes, hours or days', () => {
    const from = '2026-01-01T00:00:00.000000000Z';
    expect(age(from, '2026-01-01T00:00:59.000000000Z')).toBe('just now');
    expect(age(from, '2026-01-01T00:05:30.000000000Z')).toBe('5 min');
    expect(age(from, '2026-01-01T03:00:00.000000000Z')).toBe('3 h');
    expect(age(from, '2026-01-05T00:00:00.000000000Z')).toBe('4 d');
  });

  it('escapes Markdown and HTML in text, and backticks in code spans', () => {
    expect(escapeMarkdown('[a](b) <i> **c**')).toBe('\\[a\\]\\(b\\) &lt;i&gt; \\*\\*c\\*\\*');
    expect(markdownCode('a``b')).toBe('``` a``b ```');
  });

  it.each([
    ['rpc error: code = Unknown desc = update out of sequence', 'repeat your change'],
    ['rpc error: code = FailedPrecondition desc = network x is in use by service y', 'services that use the network'],
    ['Invalid subnet 10.0.3.0 : invalid CIDR address: 10.0.3.0', '/24'],
    ['rpc error: code = FailedPrecondition desc = attempting to demote the last manager of the swarm', 'Promote'],
  ])('gives advice for the engine error "%s"', (message, advice) => expect(adviceFor(message)?.text).toContain(advice));

  it('error advice suggests powering a machine on or off only on the simulation, not on a real engine', () => {
    for (const message of [
      'Cannot connect to the Docker daemon at ssh://a',
      "node a is not down and can't be removed",
    ]) {
      expect(adviceFor(message)?.text).toMatch(/[Pp]ower/);
      expect(adviceFor(message, true)?.text).toMatch(/Docker/);
      expect(adviceFor(message, true)?.text).not.toMatch(/[Pp]ower/);
    }
  });
});
