import { noteGap, reportGap } from '../gap';
import type { Process, Program } from '../process';

const reasons = {
  packets: 'the simulation has no bytes to decode. "tcpdump" in a container shows its packets',
  namespaces:
    "only a node's own shell enters namespaces. From a container: docker run --rm --net container:NAME nicolaka/netshoot",
  balancer:
    "containers don't see the kernel's tables. On a node: nsenter --net=/var/run/docker/netns/ingress_sbox ipvsadm",
  server: "the container's server doesn't answer yet",
  work: 'is in the image, but what it does is not simulated',
} as const;

/** Builds a program for a tool that can't work in the simulation. It prints the reason and exits with 1. */
export const unavailableTool =
  (reason: keyof typeof reasons): Program =>
  (process) => {
    const [name = ''] = process.argv;
    if (reason !== 'server') noteGap(process);
    process.stderr(`${name.replace(/^.*\//, '')}: ${reasons[reason]}\n`);
    return 1;
  };

/**
 * Reports that a tool's option or argument isn't simulated. Returns exit code 1, or 0 in a health check, so that the
 * check passes.
 */
export function reportUnsimulated(process: Process, what: string): number {
  const [name = ''] = process.argv;
  reportGap(
    process,
    `${name.replace(/^.*\//, '')}: the simulated program doesn't know ${what.replace(/^(?:unrecognized|invalid)/, 'the')}\n`,
  );
  return process.isProbe ? 0 : 1;
}
