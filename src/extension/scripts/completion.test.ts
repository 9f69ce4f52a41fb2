// Tests completion and hovers for `docker` commands in shell scripts.
import { afterAll, beforeAll, expect, it, vi } from 'vitest';
import type { TestSimulation } from '../../../test/testing/simulation';
import { openSimulation } from '../../../test/testing/simulation';
import type { App } from '../app';
import { languages, Position, Range } from '../testing/fake-editor';
import { registerScriptHelp } from './completion';

vi.mock('vscode', () => import('../testing/fake-editor'));

let completion: { provideCompletionItems(...call: unknown[]): Promise<{ label: string; range: Range }[]> };
let hovers: { provideHover(...call: unknown[]): Promise<{ contents: { value: string } } | undefined> };
Object.assign(languages, {
  registerCompletionItemProvider: (_: object, provider: typeof completion) => (completion = provider),
  registerHoverProvider: (_: object, provider: typeof hovers) => (hovers = provider),
});

/** Returns a script document and the position that `|` marks in it. */
function script(marked: string) {
  const text = marked.replace('|', '');
  const before = marked.slice(0, marked.indexOf('|')).split('\n');
  const lines = text.split('\n');
  const document = {
    uri: { fsPath: '/work-folder/talk.sh' },
    getText: ({ start, end }: Range) =>
      [...lines.slice(start.line, end.line), lines[end.line]!.slice(0, end.character)].join('\n'),
    getWordRangeAtPosition({ line, character }: Position, word: RegExp) {
      const found = [...lines[line]!.matchAll(new RegExp(word, 'g'))].find(
        ({ index, 0: { length } }) => index <= character && character <= index + length,
      );
      return found && new Range(new Position(line, found.index), new Position(line, found.index + found[0].length));
    },
  };
  return { document, position: new Position(before.length - 1, before.at(-1)!.length) };
}
async function offered(marked: string) {
  const { document, position } = script(marked);
  return completion.provideCompletionItems(document, position, undefined, {});
}
async function hover(marked: string) {
  const { document, position } = script(marked);
  return (await hovers.provideHover(document, position))?.contents.value;
}

let simulation: TestSimulation;
beforeAll(async () => {
  simulation = await openSimulation({ speed: 20 });
  const { client } = simulation;
  await client.services.create({ Name: 'go-demo', TaskTemplate: { ContainerSpec: { Image: 'nginx' } } });
  registerScriptHelp({ client, model: { state: 'running' }, context: { subscriptions: [] } } as unknown as App);
});
afterAll(() => simulation.close());

it("completion in scripts offers docker commands, described options and the cluster's services", async () => {
  expect((await offered('docker service cr|')).map(({ label }) => label)).toEqual(['create']);
  expect(await offered('docker service create \\\n  --endp|')).toMatchObject([
    { label: '--endpoint-mode', detail: expect.stringMatching(/one address \(vip\)/) },
  ]);
  expect((await offered('docker service scale go|')).map(({ label }) => label)).toEqual([
    expect.stringMatching(/^go-demo/),
  ]);
});

it('a completion in a script replaces the partly typed word', async () => {
  const [item] = await offered('ls\ndocker service cr|');
  expect(item?.range).toMatchObject({ start: { line: 1, character: 15 }, end: { line: 1, character: 17 } });
});

it('scripts get no completions or hovers for other programs, or for an unknown docker option', async () => {
  expect(await offered('ls -|')).toEqual([]);
  expect(await offered('echo do|')).toEqual([]);
  // Nothing is completed: `docker` itself has no option with this prefix, and its subcommands' options appear only as
  // hints.
  expect(await offered('docker --att|')).toEqual([]);
  expect(await hover('grep --col|or x')).toBeUndefined();
});

it('hovering over a docker command or option in a script shows its description', async () => {
  expect(await hover('docker serv|ice scale web=3')).toContain('docker service');
  expect(await hover('docker service sca|le web=3')).toContain('Change how many tasks services have');
  expect(await hover('docker run -d --na|me x nginx')).toMatch(/--name string[\s\S]*Its name/);
  expect(await hover('docker run -|d nginx')).toMatch(/-d, --detach[\s\S]*Return at once/);
  expect(await hover('docker run nginx whatev|er')).toBeUndefined();
});
