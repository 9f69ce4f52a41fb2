import { DaemonError } from '../../../terminal/docker/api';
import type { Handler } from '../../../terminal/docker/cli';
import { CliError, interruptedExitCode } from '../../../terminal/docker/errors';
import { toEngineTimestamp } from '../../../terminal/docker/times';
import type { Own } from '../engine/containers';
import { settleAll } from '../engine/requests';
import { LogPrinter, logLines } from './log-lines';
import type { Session } from './session';

/** Implements `docker compose logs`. */
export const logs =
  (session: Session): Handler =>
  async ({ cli, flags, operands }) => {
    const index = flags.number('index');
    if (index > 0 && operands.length !== 1) throw new CliError('--index requires one service to be selected');
    const { name, project } = await session.known(operands);
    const wanted =
      operands.length > 0 || !project
        ? operands
        : Object.keys(project.services).filter((service) => project.services[service]!.attach !== false);
    const containers = (await session.containers(name)).filter(
      ({ service, number }) => (wanted.length === 0 || wanted.includes(service)) && (index === 0 || number === index),
    );
    if (index > 0 && containers.length === 0)
      throw new CliError(`service ${JSON.stringify(operands[0])} is not running container #${index}`);
    const query = {
      follow: flags.is('follow'),
      timestamps: flags.is('timestamps'),
      tail: flags.text('tail') || 'all',
      since: toEngineTimestamp(flags.text('since'), cli.now()),
      until: toEngineTimestamp(flags.text('until'), cli.now()),
    };
    const printer = new LogPrinter(session, { colour: !flags.is('no-color'), prefix: !flags.is('no-log-prefix') });
    const show = async ({ id, name: full }: Own, short: string): Promise<void> => {
      try {
        for await (const { text } of logLines(session, id, query)) printer.line(short, text);
      } catch (error) {
        if (!(error instanceof DaemonError && error.httpStatus === 501)) throw error;
        cli.warn(`Can't retrieve logs for "${full}": ${error.message}`);
      }
    };
    const named = containers.map((one) => [one, session.shortName(name, one)] as const);
    if (query.follow) {
      for (const [, short] of named) printer.register(short);
      await settleAll(named.map(([one, short]) => show(one, short)));
    } else for (const [one, short] of named) await show(one, short);
    return cli.process.signal.aborted ? interruptedExitCode : 0;
  };
