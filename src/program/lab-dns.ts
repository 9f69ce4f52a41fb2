// Prints the DNS panel's explanation of a query, for `lab dns` in a terminal.
import '../imitations/guests/install';
import type { LabDnsResponse } from '../api';
import type { EngineClient } from '../client/engine-client';
import { oneLine } from '../formats/one-line';
import { nodeTimers } from '../simulation/engine/listeners/host-timers';
import { LiveConnections } from '../views/connections/live-connections';
import { tryLiveConnections } from '../views/connections/live-trial';
import { findAsker } from '../views/dns/model/asker';
import { Directory } from '../views/dns/model/directory';
import { explainDnsReply } from '../views/dns/model/explanation';
import type { Explanation, Question, Target } from '../views/dns/protocol';
import { queryContextOf } from '../views/dns/queries';
import { ClusterModel } from '../views/model/cluster-model';

export async function explainQuery(
  client: EngineClient,
  question: Pick<Question, 'from' | 'name' | 'type'>,
  response: LabDnsResponse,
): Promise<string> {
  const model = new ClusterModel(client);
  try {
    await model.start();
    const askers = (await client.lab.containers()).filter(({ state }) => state === 'running');
    const tried = response.reply.answers.length > 0 ? [] : await tryConnections(client, model);

    const directory = new Directory(model.objects, askers, {
      connections: tried,
      era: model.era,
      isStoreOff: model.faults.isStoreOff,
    });
    const context = queryContextOf(findAsker(question.from, askers), { resolver: client.lab, directory });
    return formatExplanation(await explainDnsReply(question, response, context));
  } finally {
    model.stop();
  }
}

async function tryConnections(client: EngineClient, model: ClusterModel) {
  const connections = new LiveConnections({
    client,
    model,
    runTrial: (trial) => tryLiveConnections(trial, nodeTimers),
  });
  const { tried } = await connections.whenCurrent();
  connections.dispose();
  return tried;
}

function formatExplanation({ sentence, targets, causes }: Explanation): string {
  const addresses = targets.flatMap((target) => [
    `  ${formatTarget(target)}`,
    ...(target.behind ?? []).map((task) => `    ${formatTarget(task)}`),
  ]);
  const explanations = causes.flatMap(({ text, advice, isNote }) => [
    '',
    `${isNote ? 'Note' : 'Cause'}: ${oneLine(text)}`,
    ...(advice ? [oneLine(advice)] : []),
  ]);
  return `${[oneLine(sentence), ...addresses, ...explanations].join('\n')}\n`;
}

function formatTarget({ address, kind, owner, node, network }: Target): string {
  const holder = kind === 'vip' ? `virtual IP of ${owner}` : owner;
  const place = network ?? node;
  return `${address}  ${oneLine(place ? `${holder} on ${place}` : holder)}`;
}
