// Writes the lesson of a mystery. Its number decides everything, so a whole class gets the same one in any language.
import { Random } from '../../simulation/runtime';
import { t } from '../model/l10n';
import { mysteryCauses } from './mystery-causes';
import { mysteryName } from './mystery-name';
import { drawSite, frontPort, wireSoundly, writeSetup } from './mystery-site';

export function drawMystery(number: number) {
  const random = new Random(number);
  const [code, describe] = random.stream('cause').pick(Object.entries(mysteryCauses));
  return { site: drawSite(random.stream('site')), code, describe };
}

/** The requests in a row that a sporadic fault doesn't let through by chance. */
const sporadicTries = 24;

const note = (name: string, ...lines: readonly string[]): string => [`<!-- ${name}`, ...lines, '-->'].join('\n');
const shell = (...lines: readonly string[]): string => ['```sh', ...lines, '```'].join('\n');

/** Returns the Markdown of the lesson. */
export function writeMystery(number: number): string {
  const { site, describe } = drawMystery(number);
  const { front, back, path } = site;
  const { layer, evidence, cause, background, repair, isSporadic, ...fault } = describe(site);
  const wiring = { ...wireSoundly(site), ...fault.wiring };

  const url = `http://swarm-1:${frontPort}${path}`;
  const findFront = `ID=$(docker ps -q -f name=${front})`;
  const showEvidence = shell(...(evidence.some((line) => line.includes('$ID')) ? [findFront] : []), ...evidence);

  const blocks = [
    `# ${t('Mystery {0}', number)}`,
    isSporadic
      ? t(
          'Visitors say that the home page of {0} opens, but {1} often doesn’t. Nobody knows why.',
          `\`${front}\``,
          `\`${path}\``,
        )
      : t(
          'Visitors say that the home page of {0} opens, but {1} doesn’t. Nobody knows why.',
          `\`${front}\``,
          `\`${path}\``,
        ),
    note('cluster', `seed: ${number}`, ...(wiring.pathMtu ? [`pathMtu: ${wiring.pathMtu}`] : [])),
    note('setup', writeSetup(site, wiring)),
    note('mystery'),

    `## ${t('Find the cause, and fix it')}`,
    shell('for visit in 1 2 3; do', `  curl -s -o /dev/null -w '%{http_code}\\n' \\`, `    ${url}`, 'done'),
    t(
      '{0} should get this page from {1}, at the address in its variable {2}. Look at the logs, ask the DNS panel, or run {3} in its container:',
      `\`${front}\``,
      `\`${back}\``,
      '`BACKEND_URL`',
      '`drill`, `curl`, `ping`',
    ),
    shell(
      `docker service logs --raw --tail 3 ${front}`,
      findFront,
      'docker exec $ID apk add -q drill',
      `docker exec $ID drill ${back}`,
    ),
    t(
      'Any fix counts that brings the page back through {0}. To give others this mystery, tell them its number, or add {1} to the address of the web page.',
      `\`${front}\``,
      `\`#lesson=${mysteryName(number)}\``,
    ),

    note('hint', layer),
    note('hint', t('These commands show the cause:'), '', showEvidence),
    note('hint', cause),
    note('do', ...repair),
    // The front must serve the page itself, so another service on its port doesn't count. Nor does a lucky request.
    note(
      'expect',
      `running: {${back}: ">= 1"}`,
      'request:',
      `  - {url: "${url}", status: 200}`,
      ...Array<string>(isSporadic ? sporadicTries : 1).fill(
        `  - {from: ${front}, url: "http://127.0.0.1${path}", status: 200}`,
      ),
    ),
    note(
      'explanation',
      cause,
      background,
      '',
      t('The shortest way to the cause:'),
      '',
      showEvidence,
      '',
      t('One fix:'),
      '',
      shell(...repair),
    ),
  ];
  return `${blocks.join('\n\n')}\n`;
}
