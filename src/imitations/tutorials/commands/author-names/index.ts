import type { EngineClient } from '../../../../client/engine-client';
import type { Process, Program } from '../../../../simulation/unix';
import type { Run } from '../../../../simulation/unix/run-command';
import { derive, finish } from '../../../../simulation/unix/run-command';
import { waitFor } from '../../../../terminal/shell/wait-for';
import { sayGuess } from '../../notes';
import { wholeJoin } from '../../pages/page-joins';
import { withLastMade } from '../last-made';
import { redirectSwarmLeave } from '../page-leaves';
import { findNode } from './find-node';
import { kindOfCommand } from './kinds';
import { NameState } from './name-state';
import { replaceArguments } from './replace-arguments';
import { replaceNodeConstraints } from './replace-constraints';
import { replaceNamespace } from './replace-namespace';

/** Records the service or the containers that a command lists, because later IDs probably come from that list. */
function* recordListings(state: NameState, process: Process, line: string): Run<void> {
  if (/^docker (?:service create|stack deploy) /.test(line)) state.listedService = undefined;
  else
    state.listedService =
      /^(?:docker service ps |docker (?:ps|container ls) .*name=|grep )([a-z][\w-]*)$/i.exec(line)?.[1] ??
      state.listedService;
  if (/^docker (?:ps|container (?:ls|ps))(?: |$)/.test(line)) {
    const list = async () => (await state.clientOf(process).containers.list()).map(({ Id }) => Id);
    state.listedContainers = yield* waitFor(list().catch(() => []));
  }
}

/**
 * Wraps docker commands so that the IDs and generated names from the author's swarm refer to this swarm's services,
 * nodes and containers. An ID or name keeps its first replacement. `typed` returns the tutorial's commands without
 * their output.
 */
export function withOwnNames(page: string, typed: () => string, engine: (host: string | undefined) => EngineClient) {
  const state = new NameState(page, typed, engine);
  const leave = redirectSwarmLeave(page, engine, async (client, word) => {
    const use = { verb: 'rm', argv: [], command: [] };
    return (state.meanings.get(word) ?? (await findNode(state, client, word, use)))?.own ?? word;
  });
  const filled = withLastMade(page);

  return (inner: Program): Program =>
    function* (process): Run {
      const program = filled(inner);
      const line = process.argv.join(' ');
      yield* recordListings(state, process, line);
      if (/^docker swarm leave(?: -f| --force)?$/.test(line)) return yield* leave(program, process);
      if (/^docker(?:-compose)? (?:.* )?swarm join(?: |$)/.test(line)) {
        const argv = wholeJoin(page, process.argv);
        if (argv.join(' ') !== line)
          sayGuess(process, '# The page leaves out a part of its join: the shell fills it in\n');
        return yield* finish(program, derive(process, { argv }));
      }
      if (process.argv[0] === 'nsenter' && line.includes('/netns/')) {
        const files = (yield* process.outside!.kernel(process)).namespaces.map(({ name }) => name);
        const words = Promise.all(
          process.argv.map((word) => replaceNamespace(state, process, word, files).catch(() => word)),
        );
        return yield* finish(program, derive(process, { argv: yield* waitFor(words) }));
      }
      const placed = /^docker (?:service|stack) .*\bnode[.=]/s.test(line)
        ? derive(process, { argv: yield* waitFor(replaceNodeConstraints(state, process).catch(() => process.argv)) })
        : process;
      const kind = kindOfCommand(line);
      const meant = kind ? derive(placed, yield* waitFor(replaceArguments(state, placed, kind))) : placed;
      if (line.startsWith('docker ')) state.previousLine = line;
      return yield* finish(program, meant);
    };
}
