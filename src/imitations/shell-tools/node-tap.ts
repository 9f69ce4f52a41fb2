import type { LabPacket } from '../../api';
import type { Program } from '../../simulation/unix';
import type { Tap } from '../../simulation/unix/capture';
import { derive, finish } from '../../simulation/unix/run-command';
import { enteredNamespace } from './namespaces';
import { labOf, ownMachine } from './own-machine';

/**
 * Wraps a capture program so that it sees the packets of its simulated machine, or of the overlay namespace that it
 * runs in. The program ends when the swarm is closed.
 */
export const withNodeTap = (program: Program): Program =>
  function* (process) {
    const namespace = enteredNamespace(process);
    const overlay = namespace?.kind === 'overlay' ? namespace : undefined;
    const own = namespace && !overlay ? undefined : yield* ownMachine(process);
    if (!own) return yield* finish(program, process);
    const within = ({ carried }: LabPacket) => (carried && carried.vni === overlay?.number ? [carried.packet] : []);
    const nodeTap: Tap = (hear) => {
      const over = new AbortController();
      const follow = async () => {
        for await (const packets of labOf(process).packets(own.Hostname, over.signal))
          hear(overlay ? packets.flatMap(within) : packets);
      };
      const hangUp = () => over.signal.aborted || process.signals.handler?.(1);
      follow().then(hangUp, hangUp);
      return () => over.abort();
    };
    return yield* finish(
      program,
      derive(process, { nodeTap, ...(overlay && { isInOverlay: true, sandbox: undefined }) }),
    );
  };
