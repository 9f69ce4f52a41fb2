import { existsSync } from 'node:fs';
import { stops } from '../../problems/judgement';
import { mermaidChart } from '../../trials/connections/map/mermaid';
import { judge } from '../../trials/judge/judge';
import { brokenProblem } from '../../trials/plan/connection-problem';
import { refusalText } from '../../trials/report/of-connections';
import { stackName } from '../arguments';
import { printHelp } from '../options/help';
import { readCommandLine } from '../options/read';
import { isFolder } from '../project';
import { printTrial } from '../try-stack';
import { printError } from '../usage';
import { connectionsData, connectionsText, mapOf } from './formats';
import type { FoundConnections, Values } from './sources';
import { connectionsOfFiles, connectionsOfSwarm, namesSwarm, readSwarm, stacksOf } from './sources';

export async function connections(args: readonly string[], print = printTrial): Promise<number> {
  const { values, positionals } = readCommandLine('connections', args);
  if (values.help) return printHelp('connections');

  return print(values, async () => {
    const found = (await ofRunningServices(values, positionals)) ?? (await connectionsOfFiles(values, positionals));

    const isPicture = values.format === 'mermaid';
    if (isPicture) for (const stack of found.refused) printError(`${refusalText(stack)}: ${stack.error}`);

    return {
      report: connectionsData(found),
      text: isPicture ? mermaidChart(mapOf(found)) : connectionsText(found, values.verbose === true),
      status: exitStatus(found),
      tried: found.tried,
    };
  });
}

/** Returns undefined if the arguments mean stack files. */
async function ofRunningServices(values: Values, [word, ...more]: readonly string[]) {
  if (more.length > 0 || values['compose-file']?.length) return undefined;

  const exists = word !== undefined && existsSync(word);
  if (word !== undefined && (!stackName.test(word) || (exists && !isFolder(word)))) return undefined;

  if (!namesSwarm(values)) {
    if (word === undefined || exists) return undefined;
    throw new Error(`found no file or folder ${word}. For a running stack, add --context, --host or --cluster`);
  }

  // A description has no tasks, so it can only be the swarm that files are for.
  const swarm = await readSwarm(values);
  if (!swarm.tasks || !swarm.nodes || !swarm.networks) return undefined;
  if (exists && !stacksOf(swarm).includes(word)) return undefined;

  return connectionsOfSwarm(swarm, word ?? values.stack, values);
}

/** The connections of a refused stack are unknown. */
function exitStatus({ refused, connections }: FoundConnections): number {
  if (refused.length > 0) return 2;

  const problems = connections.filter(({ result }) => result === 'fails').map((one) => brokenProblem(one));
  return Number(judge(problems).some(stops));
}
