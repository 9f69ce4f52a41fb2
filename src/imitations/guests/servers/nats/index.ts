import type { Guest, Server } from '../../../../simulation/daemon/guest';
import { optionValue } from '../../../../simulation/unix/option-value';
import { unknownReply } from '../../common/http';
import { startLog } from '../../common/start';

const monitorPort = (argv: readonly string[]) => optionValue(argv, '-m', '--m', '-http_port', '--http_port');

/** NATS opens the port for monitoring only where a flag or a file of settings names it. */
function open(argv: readonly string[]): Server {
  const hasFile = argv.some((word) => /^--?(?:s?c|config|stan_config|ms|https_port)(?:=|$)/.test(word));
  return {
    listens: (port) => `${port}` === monitorPort(argv) || (port === 8_222 && !hasFile ? false : undefined),
    answer: () => unknownReply,
  };
}

/** The first lines of NATS, with those that its flags add. */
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
