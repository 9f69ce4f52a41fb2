import fs from 'node:fs';
import path from 'node:path';
import { Readable } from 'node:stream';
import { stripVTControlCharacters } from 'node:util';
import { afterEach, beforeEach, describe, expect, it, vi } from 'vitest';
import { folderWith } from '../../../test/testing/folder';
import { plan } from '../plan';
import { catchOutput } from '../testing/testbed';
import { UsageError } from '../usage';
import { check } from './command';

const faulty = 'services:\n  web:\n    image: nginx\n    ports: ["80:80"]\n    deploy: {endpoint_mode: dnsrr}\n';

describe('swarmscope check', () => {
  let folder: string;
  let out: string;
  let err: string;
  beforeEach(() => {
    folder = folderWith({});
    [out, err] = ['', ''];
    catchOutput(
      (text) => {
        out += text;
      },
      (text) => {
        err += text;
      },
    );
  });
  afterEach(() => {
    vi.restoreAllMocks();
  });

  const write = (name: string, text: string | Buffer) => {
    const file = path.join(folder, name);
    fs.writeFileSync(file, text);
    return file;
  };

  it('check reports a YAML anchor that contains itself as an ordinary error', async () => {
    expect(await check([write('loop.yml', 'a: &a [*a]\n')])).toBe(1);
    expect(out).toContain("loop.yml:1:8: error: yaml: anchor 'a' value contains itself");
  });

  it('check reports a broken or unreadable .env file and still checks the stack', async () => {
    const file = write('stack.yml', 'services: {web: {image: "nginx:$TAG"}}');
    write('.env', 'A=1\nTAG="2');
    expect(await check([file])).toBe(0);
    expect(out).toContain(
      'warning: Can’t read the .env file next to this one: line 2: the value of TAG has no closing quote',
    );
    fs.rmSync(path.join(folder, '.env'));
    fs.mkdirSync(path.join(folder, '.env'));
    expect(await check([file])).toBe(0);
    expect(err).toMatch(/^swarmscope: .*\.env/);
  });

  it('check prints JSON with 1-based positions, a code and a fix, and exits with 1 for an error', async () => {
    const file = write('stack.yml', faulty);
    expect(await check([file, '--format', 'json'])).toBe(1);
    const { diagnostics } = JSON.parse(out);
    expect(diagnostics).toEqual([
      {
        file,
        line: 5,
        column: 29,
        endLine: 5,
        endColumn: 34,
        severity: 'error',
        level: 'failure',
        isBlocking: true,
        code: 'dnsrr-ingress-port',
        message: expect.stringContaining('routing mesh'),
        fix: {
          title: 'Change to "vip"',
          file,
          isSafe: false,
          edits: [{ line: 5, column: 29, endLine: 5, endColumn: 34, text: 'vip' }],
        },
      },
    ]);
  });

  it('check exits with 0 when there are only notes, and prints how many', async () => {
    const file = write('stack.yml', 'services:\n  web: {image: nginx, restart: always}\n');
    expect(await check([file, '--notes'])).toBe(0);
    expect(out).toContain(`${file}:2:23: note: "restart" isn’t needed`);
    expect(out).toContain('0 errors, 0 warnings, 1 note in 1 file');
  });

  it('check prints the same problems to a terminal and to a pipe, and only counts the notes', async () => {
    const file = write(
      'stack.yml',
      'services: {web: {image: nginx, restart: always, privileged: true}, Db: {image: redis}}',
    );
    const printed = async (...args: string[]) => {
      out = '';
      await check([file, ...args]);
      return stripVTControlCharacters(out);
    };
    const [piped, json] = [await printed(), await printed('--format', 'json')];
    const { isTTY } = process.stdout;
    process.stdout.isTTY = true;
    try {
      const short = await printed();
      expect(short).toMatch(/"privileged".*2 notes in 1 file\nNotes: ignored-key, poor-host-name\. Add --notes.*\n$/s);
      expect(short).not.toContain('note:');
      const editedLines = /^ +\+.*\n/gm;
      expect([short.replace(editedLines, ''), await printed('--format', 'json')]).toEqual([piped, json]);
    } finally {
      process.stdout.isTTY = isTTY;
    }
  });

  it('check and plan stop reading the standard input at the 256 MB file limit', async () => {
    const megabyte = Buffer.alloc(2 ** 20, '#');
    const endless = {
      async *[Symbol.asyncIterator]() {
        for (;;) yield megabyte;
      },
    };
    vi.spyOn(process, 'stdin', 'get').mockReturnValue(endless as never);
    expect([await check(['-']), await plan(['-'])]).toEqual([2, 2]);
    expect(err.match(/the standard input is larger than the limit of 256 MB/g)).toHaveLength(2);
  });

  it("check exits with 2 when a file can't be read, and still checks the others", async () => {
    const file = write('stack.yml', faulty);
    expect(await check([path.join(folder, 'missing.yml'), file])).toBe(2);
    expect(err).toContain('missing.yml');
    expect(out).toContain('dnsrr-ingress-port');
  });

  it("check --cluster compares a stack with a hand-written cluster file or with Docker's JSON", async () => {
    const file = write('stack.yml', 'services:\n  web: {image: nginx, ports: ["80:80"], deploy: {replicas: 3}}\n');
    const byHand = write('cluster.yml', 'services:\n  - {name: edge, ports: ["80:80"]}\n');
    expect(await check([file, '--cluster', byHand])).toBe(1);
    expect(out).toContain('in use by the running service "edge"');
    const node = { ID: 'n1', Spec: { Role: 'worker', Availability: 'drain' }, Description: { Hostname: 'one' } };
    const printed = write('cluster.json', `${JSON.stringify([node], null, 4)}\n${JSON.stringify([node], null, 4)}\n`);
    expect(await check([file, '--cluster', printed])).toBe(1);
    expect(out).toContain('the availability of one is drain; the availability of one is drain');
    expect(await check([file, '--cluster', write('bad.yml', 'nodes: [{name: a, cpu: 4}]')])).toBe(2);
    expect(err).toContain('"cpu" is not known here');
  });

  it('check merges the -c files into one stack, and reports missing or badly encoded env files', async () => {
    const base = write('base.yml', 'services: {web: {image: nginx, env_file: a.env}}\n');
    const more = write('more.yml', 'services: {web: {ports: ["80:80"], deploy: {endpoint_mode: dnsrr}}}\n');
    expect(await check(['-c', base, '-c', more])).toBe(1);
    expect(out).toContain(`${more}:1:`);
    expect(out).toContain('The file "a.env" doesn’t exist here.');
    expect(out).toContain('in 2 files');
    write('a.env', 'A=1');
    out = '';
    expect(await check([base])).toBe(0);
    expect(out).toContain('0 warnings');
    fs.writeFileSync(path.join(path.dirname(base), 'a.env'), Buffer.from('A=gr\xfcn\n', 'latin1'));
    expect(await check([base])).toBe(1);
    write('.env', Buffer.from('NAME=a\n', 'utf16le'));
    expect(await check([write('open.yml', 'services: {web: {image: "nginx:$NAME"}}\n')])).toBe(0);
    expect(out).toContain('line 1: this is UTF-16 text');
    expect(out).toContain('invalid env file (a.env): invalid utf8 bytes at line 1');
    expect(out).not.toContain('252');
  });

  it('check reads - from the standard input, and offers removing "profiles" as an alternative fix', async () => {
    const text = 'services: {web: {image: nginx, profiles: [a]}}';
    vi.spyOn(process, 'stdin', 'get').mockReturnValue(Readable.from([Buffer.from(text, 'utf8')]) as never);
    expect(await check(['-'])).toBe(1);
    expect(out).toMatch(/^-:1:32: error: .*swarmscope convert compose.yaml.*\n {4}or: Remove "profiles"\n1 error/);
  });

  it('check merges an override file with the base file next to it, and says so', async () => {
    const override = write('stack.prod.yml', 'services: {web: {deploy: {replicas: 2}}}\n');
    expect(await check([override])).toBe(1);
    expect(out).toContain('[no-image]');
    const base = write('stack.yml', 'services: {web: {image: nginx, restart: always}}\n');
    for (const files of [[override], [base, override]]) {
      out = '';
      expect(await check([...files, '--notes'])).toBe(0);
      expect(out).toContain(`${override}:1:1: note: This file overrides "stack.yml", so the two were checked`);
      expect(out.match(/\[[\w-]+]$/gm)).toEqual(['[ignored-key]', '[override-file]']);
    }
  });

  it('check merges repeated messages in text output, and keeps each one in JSON and SARIF', async () => {
    const file = write('stack.yml', 'services: {a: {image: x, env_file: a.env}, b: {image: x, env_file: b.env}}\n');
    await check([file]);
    expect(out).toContain('1 error, 0 warnings');
    for (const format of ['json', 'sarif']) {
      out = '';
      await check([file, '--format', format]);
      expect(out.match(/The file \\"[ab]\.env/g)).toHaveLength(2);
    }
  });

  it('check writes SARIF that includes the help page for each code', async () => {
    expect(await check([write('stack.yml', faulty), '--format', 'sarif'])).toBe(1);
    const [run] = JSON.parse(out).runs;
    expect(run.results[0]).toMatchObject({ ruleId: 'dnsrr-ingress-port', level: 'error' });
    expect(run.results[0].locations[0].physicalLocation.region).toMatchObject({ startLine: 5, startColumn: 29 });
    expect(run.tool.driver.rules[0].help.markdown).toContain('## Fix');
    expect(run.tool.driver.rules[0].help.markdown).toContain(run.tool.driver.rules[0].fullDescription.text);
  });

  it('check throws a usage error for an unknown format', async () => {
    await expect(check(['stack.yml', '--format', 'xml'])).rejects.toThrow(UsageError);
  });

  it("check escapes a file's newlines and terminal sequences, so it prints no CI workflow commands", async () => {
    const file = write('odd.yml', 'services: {"a\\n::error::x\\e[2J": {image: nginx}}\n');
    expect(await check([file])).toBe(1);
    expect(out).toContain('"a\\n::error::x\\u001b[2J"');
    // biome-ignore lint/suspicious/noControlCharactersInRegex: it must not be there
    expect(out).not.toMatch(/\x1b|^\s*::/m);
  });
});
