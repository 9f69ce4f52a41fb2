// biome-ignore-all lint/suspicious/noTemplateCurlyInString: scripts have variables in this form
import * as fc from 'fast-check';
import { expect, it } from 'vitest';
import { findDeployCommands } from '../deploy-commands';
import { memoryDisk } from '../testing/memory-disk';
import { RepositoryScripts } from './repository-scripts';
import { joinPath, readShell } from './shell';
import { fitsPattern, joinValues } from './variables';

/** Shows the deployments of a file, in which `GO` stands for `docker stack deploy -c`. */
async function deployedBy(text: string, file = 'go.sh'): Promise<string> {
  const disk = memoryDisk({ [file]: text.replaceAll('GO', 'docker stack deploy -c') });
  const scripts = await new RepositoryScripts('/repo', [`/repo/${file}`], disk).find(() => true);
  const shown = scripts.flatMap(findDeployCommands).map(({ files, name = '?' }) => {
    const paths = files.map(({ path, folder, rewrite }) => joinPath(folder, path) + (rewrite ? `(${rewrite})` : ''));
    return `${name}=${paths.join('+')}`;
  });
  return shown.join(' ');
}

it.each([
  ['GO a.yml "$1" 2>&1 | tee log', '?=a.yml'],
  ['GO a.yml 2> errors >>log shop &>/dev/null', 'shop=a.yml'],
  ['GO a.yml $OPTIONS shop', 'shop=a.yml'],
  ['sudo -E /usr/bin/docker -D -H ssh://a stack up -c a.yml shop', 'shop=a.yml'],
  ['other stack deploy -c a.yml shop', ''],
  ['echo GO a.yml shop; log_info "Run: GO a.yml shop"', ''],
  ['echo "it\'s time" && GO a.yml shop', 'shop=a.yml'],
  ['echo "GO a.yml shop" | ssh host', 'shop=a.yml'],
  ['echo "$(GO a.yml shop)"', 'shop=a.yml'],
  ['cat <<END\nGO a.yml shop\nEND\nGO b.yml blog', 'blog=b.yml'],
  ["ssh host <<-'END'\n cd x\n GO a.yml shop\n END\nGO b.yml blog", 'shop=x/a.yml blog=b.yml'],
  ['export N=shop F="a b.yml"\nGO "$F" ${N}', 'shop=a b.yml'],
  ['F="a.yml"\nF+=" -c b.yml"\nGO $F shop', 'shop=a.yml+b.yml'],
  ['N=shop true\nGO a.yml $N', '?=a.yml'],
  ['GO a.yml ${N:-${M:-"shop"}}', 'shop=a.yml'],
  ['N=blog; GO a.yml ${N:-shop}', 'blog=a.yml'],
  ['GO a.yml ${N:?missing}', '?=a.yml'],
  ['N=shop-x; GO a.yml ${N%-x}', '?=a.yml'],
  ['GO "$(dirname "$(pwd)")/a.yml" shop', 'shop=*/a.yml'],
  ['for n in a b; do GO $n.yml $n; done', 'a=a.yml b=b.yml'],
  ['for n in a b; do while x; do y; done; GO $n.yml $n; done', 'a=a.yml b=b.yml'],
  ['if x; then F=s.eu.yml; GO $F eu; else F=s.am.yml; fi; GO $F shop', 'eu=s.eu.yml shop=s.*.yml'],
  ['N=a\ncase $1 in x) N=b;; esac\nGO a.yml $N', '?=a.yml'],
  ['pushd x; GO a.yml a; popd; GO b.yml b', 'a=x/a.yml b=b.yml'],
  ['cat a.yml |\n GO - shop', 'shop=a.yml'],
  ['cat b.yml | sort; GO - shop', ''],
  ['docker stack config -c a.yml | GO - shop', 'shop=a.yml'],
  ['envsubst < a.yml > /tmp/out; GO /tmp/out shop', 'shop=a.yml(variables)'],
  ['envsubst < a.yml | sed s/a/b/ | GO - shop', 'shop=a.yml(anything)'],
  ['docker-compose config | GO - shop', 'shop=docker-compose.yml(anything)'],
  ['sed -i s/a/b/ a.yml; GO ./a.yml shop', 'shop=a.yml(anything)'],
  ['sed -i s/a/b/ x/a.yml; sed -n p y/a.yml; GO y/a.yml shop', 'shop=y/a.yml'],
  ['scp a.yml host:b.yml; ssh host GO b.yml shop', 'shop=a.yml'],
])('the script %j deploys %j', async (script, expected) => {
  expect(await deployedBy(script)).toBe(expected);
});

it.each([
  ['Makefile', 'up:\n\tcd x\n\t@GO $(F) ${N}\nN ?= shop # the name\nF := $(N).yml', 'shop=shop.yml'],
  ['Makefile', 'help:\n\t@echo GO a.yml shop', ''],
  ['justfile', 'n := "shop"\nup:\n  GO a.yml {{n}}', 'shop=a.yml'],
  ['go.ps1', '$n = "shop"\r\nGO x\\a.yml `\r\n $n', 'shop=x/a.yml'],
  ['README.md', "It's easy:\n\n    $ cd x\n\nRun `GO a.yml shop`, and you're done.", 'shop=x/a.yml'],
  ['README.md', 'GO a.yml <name> now', ''],
  ['package.json', '{"scripts": {"go": "GO \\"a.yml\\" shop"}}', 'shop=a.yml'],
  [
    'cd.yml',
    'on: push\nenv: {N: shop}\njobs:\n a:\n  steps:\n  - run: >\n     GO a.yml\n     ${{ env.N }}',
    'shop=a.yml',
  ],
  ['cd.yml', 'on: push\njobs: {a: {steps: [{name: GO b.yml b, uses: x/ssh, with: {script: GO a.yml a}}]}}', 'a=a.yml'],
  [
    'play.yml',
    '- vars: {n: shop}\n  tasks: [{name: GO b.yml b, shell: "GO a.yml \'{{ n }}\'", args: {chdir: x}}]',
    'shop=x/a.yml',
  ],
  ['play.yml', '- copy: {src: a.yml, dest: /b.yml}\n- command: {argv: [docker, stack, up, -c, /b.yml, a]}', 'a=a.yml'],
])('%s with %j deploys %j', async (file, text, expected) => {
  expect(await deployedBy(text, file)).toBe(expected);
});

it('reads any text to its end, and keeps the commands before it', async () => {
  const piece = fc.constantFrom(...'"\'`\\$(){}<>|&;#\n =', '<<a', 'docker ', 'for a in b c;', 'done', 'a');
  await fc.assert(
    fc.property(fc.array(piece, { maxLength: 40 }), (pieces) => {
      expect(readShell(`run first\n${pieces.join('')}`)[0]?.words).toEqual(['run', 'first']);
    }),
  );
});

it('stops repeating loops within loops', () => {
  const script = `${'for a in 1 2 3 4; do '.repeat(30)}run${'; done'.repeat(30)}`;
  expect(readShell(script).length).toBeLessThan(20_000);
});

it('joins two values into a pattern that fits both', async () => {
  const value = fc.stringMatching(/^[ab]{0,5}$/);
  await fc.assert(
    fc.property(value, value, (a, b) => {
      expect([a, b].filter((text) => fitsPattern(joinValues(a, b), text))).toEqual([a, b]);
    }),
  );
});
