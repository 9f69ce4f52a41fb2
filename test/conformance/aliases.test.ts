// Tests the everyday shell aliases in real shells, with the real docker CLI against `swarmscope serve`.
import { spawnSync } from 'node:child_process';
import fs from 'node:fs';
import path from 'node:path';
import { afterAll, beforeAll, describe, expect, it } from 'vitest';
import { dailyAliases } from '../../src/extension/aliases/daily';
import { aliasText } from '../../src/extension/aliases/model';
import { Served } from './serve';

const has = (program: string): boolean => spawnSync(program, ['--version']).status === 0;
const names = dailyAliases().map(({ name }) => name);

const stack = `services:
  web:
    image: nginx:alpine
    hostname: inside-web
    deploy: {placement: {constraints: [node.hostname == swarm-1]}}
  far:
    image: nginx:alpine
    deploy: {endpoint_mode: dnsrr, placement: {constraints: [node.hostname == swarm-2]}}
  bad:
    image: alpine
    command: a-program-that-is-not-in-the-image
    deploy: {restart_policy: {condition: none}}
`;

describe.skipIf(!has('docker') || !has('script'))(
  'the everyday shell aliases (needs docker, script, zsh and fish)',
  () => {
    let served: Served;
    beforeAll(async () => {
      served = await Served.start('--speed', '100');
      fs.writeFileSync(path.join(served.folder, 'my stack.yml'), stack);
    });
    afterAll(() => served.stop());

    it.for(['bash', 'zsh', 'fish'] as const)(
      'every everyday alias runs its docker command in %s',
      async (shell, { skip }) => {
        skip(!has(shell));
        const unused = new Set(names);
        /** Runs a command line with the aliases defined. `start` is the sh command that starts the shell under test. */
        const run = async (line: string, start = `${shell} lines`): Promise<string> => {
          unused.delete(line.split(' ')[0]!);
          const text = `${shell === 'bash' ? 'shopt -s expand_aliases\n' : ''}${aliasText(names, shell)}${line}\n`;
          fs.writeFileSync(path.join(served.folder, 'lines'), text);
          const { out, err } = await served.run('sh', ['-c', start]);
          return out + err;
        };
        const web = `${shell}_web`;
        const spec = (field: string) => `docker service inspect -f '<{{.Spec.${field}}}>' ${web}`;

        expect(await run(`drdeploy 'my stack.yml' ${shell}`)).toContain(`Creating service ${web}`);
        await expect.poll(() => run(`drps ${web}`)).toMatch(/swarm-1 +Running +Running/);
        await expect
          .poll(() => run(`drfailed ${web} ${shell}_bad`))
          .toMatch(/^\w+_bad\.1 .*not-in-the-image.*\$PATH.*\n$/);
        expect(await run('drls')).toMatch(new RegExp(`${web} +replicated +1/1`));
        expect(await run(`drstack ${shell}`)).toContain(`${shell}_far.1`);
        expect(await run(`drvip ${web}`)).toMatch(/^10\.0\.\d+\.\d+\/24/);
        expect(await run(`drvip ${shell}_far`)).toContain(`${shell}_far has no virtual IP`);

        // `script` provides a terminal for the shell. The keys are typed once the program has printed `awaited`.
        const typing = (awaited: string, keys: string) =>
          `: >screen; (timeout 30 sh -c 'until grep -q "${awaited}" screen; do sleep 0.05; done'; printf '${keys}') | script -qfc '${shell} lines' screen`;
        expect(await run(`drsh ${web}`, typing('/ #', 'hostname; exit\\n'))).toContain('inside-web');
        expect(await run(`drsh ${shell}_far || echo failed`)).toMatch(/^No task .*\n\w+_far\.1 +swarm-2\nfailed/);
        expect(await run(`drlogs ${web}`, typing('@swarm-1', '\\003'))).toMatch(/@swarm-1 +\|[\s\S]*\^C/);

        expect(await run(`drscale ${web} 2 -d; ${spec('Mode.Replicated.Replicas')}`)).toContain('<2>');
        expect(await run(`drscale ${web}=1 -d; ${spec('Mode.Replicated.Replicas')}`)).toContain('<1>');
        expect(await run(`drscale nothing 2`)).toMatch(/service nothing not found/);
        const image = spec('TaskTemplate.ContainerSpec.Image');
        const settled = () =>
          expect.poll(() => run(`docker service inspect -f '{{.UpdateStatus.State}}' ${web}`)).toContain('completed');
        expect(await run(`drimage ${web} nginx:1.27 -d; ${image}`)).toContain('<nginx:1.27');
        await settled();
        expect(await run(`drrollback -d ${web}; ${image}`)).toContain('<nginx:alpine');
        await settled();
        expect(await run(`drrestart -d ${web}; ${spec('TaskTemplate.ForceUpdate')}`)).toContain('<1>');

        await run('drdrain swarm-3');
        expect(await run('drnodes')).toMatch(/swarm-3 +Ready +Drain/);
        expect(await run('dractive swarm-3; drnodes')).toMatch(/swarm-3 +Ready +Active/);
        expect([...unused]).toEqual([]);
      },
    );
  },
);
