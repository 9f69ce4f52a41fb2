import type { Guest, Server } from '../../../../simulation/daemon/guest';
import { unknownReply } from '../../../../simulation/daemon/guests/http';
import { startLog } from '../../../../simulation/daemon/guests/start';
import { optionValue } from '../../../../simulation/unix/option-value';

const monitorPort = (argv: readonly string[]) => optionValue(argv, '-m', '--m', '-http_port', '--http_port');

/** Imitates NATS, which opens its monitoring port only if a flag or a configuration file names it. */
function open(argv: readonly string[]): Server {
  const hasFile = argv.some((word) => /^--?(?:s?c|config|stan_config|ms|https_port)(?:=|$)/.test(word));
  return {
    listens: (port) => `${port}` === monitorPort(argv) || (port === 8_222 && !hasFile ? false : undefined),
    answer: () => unknownReply,
  };
}

/** Adds the lines for monitoring and JetStream to NATS's startup log, if its flags enable them. */
function natsLog(usual: string, argv: readonly string[]): string {
  const [start, port] = [/\[1\].*?\[INF\] /.exec(usual)?.[0], monitorPort(argv)];
  const stream = argv.some((word) => /^--?(?:js|jetstream)$/.test(word)) ? `${start}Starting JetStream\n` : '';
  return `${usual}${port ? `${start}Starting http monitor on 0.0.0.0:${port}\n` : ''}${stream}`;
}

export const nats: Guest = {
  servers: {
    nats: {
      open: ({ argv, process }) => open(argv ?? process.argv),
      log: startLog((usual, { process }) => natsLog(usual, process.argv)),
    },
  },
};
