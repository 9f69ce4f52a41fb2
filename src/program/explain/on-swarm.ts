// Tests a pasted error against a running swarm. It loads the simulation, so `explain` imports it only when asked.
import '../../imitations/guests/install';
import { withoutPrivateData } from '../../diagnosis/passed-on';
import type { Message } from '../../formats/message';
import { english } from '../../formats/message';
import { oneLine } from '../../formats/one-line';
import { LogReader } from '../../observation/logs';
import { causeOf } from '../../rules/codes';
import { nodeTimers } from '../../simulation/engine/listeners/host-timers';
import { useShellLibrary } from '../../simulation/engine/listeners/shell-library';
import { describeConfirmed, describeSuspects } from '../../trials/connections/symptoms/test-causes';
import type { PastedResult } from '../../trials/doctor/pasted-error';
import { testPastedError } from '../../trials/doctor/pasted-error';
import { readForReport } from '../../trials/doctor/read-for-report';
import type { OutputValues } from '../passed-on';
import { isPassedOn } from '../passed-on';
import type { SwarmLocation } from '../real-swarm';
import { withSwarm } from '../real-swarm';
import type { Explanation } from './explanations';

const toLine = (message: Message): string => oneLine(english(message));

function describeResult({ client, confirmed, suspects, nextStep }: PastedResult): string[] {
  const lines = confirmed ? [describeConfirmed(confirmed), confirmed.fix] : describeSuspects(suspects);
  return [`## ${oneLine(client)}`, ...[...lines, ...(nextStep ? [nextStep] : [])].map(toLine)];
}

/** `page` is what the text alone says. It stays the answer if the swarm shows nothing. */
export async function explainOnSwarm(
  text: string,
  page: Explanation,
  place: SwarmLocation & OutputValues,
): Promise<Explanation> {
  useShellLibrary();
  const results = await withSwarm(place, async (client) => {
    const swarm = await readForReport(client);
    if (!swarm.services || !swarm.tasks) throw new Error('the swarm can’t be read. Run "swarmscope doctor" to see why');

    const found = await testPastedError(text, { swarm, host: nodeTimers, readLogs: new LogReader(client).readAll });
    return isPassedOn(place) ? withoutPrivateData(found, swarm) : found;
  });

  if (results.length === 0) {
    const note = 'The swarm shows none of these causes now, or no log or setting shows which service has this error.';
    return { ...page, markdown: `${page.markdown}\n\n${note}` };
  }

  const [code, ...others] = new Set(results.map(({ confirmed }) => confirmed?.code));
  const cause = others.length === 0 ? causeOf({ code }) : undefined;
  const title = cause?.page.title ?? page.title;
  const paragraphs = [
    `# ${title}`,
    ...results.flatMap(describeResult),
    'Run `swarmscope explain` with a code to read more.',
  ];
  return { code: cause?.code ?? page.code, title, markdown: paragraphs.join('\n\n') };
}
