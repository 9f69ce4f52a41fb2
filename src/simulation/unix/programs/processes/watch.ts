import { second } from '../../../runtime';
import { readOptions, usage } from '../../options';
import type { Program } from '../../process';
import { sleep } from '../../process';
import { call, derive } from '../../run-command';
import { dateText } from '../system/date';

/** `watch [-n SECONDS] [-t] COMMAND` runs a command repeatedly, clearing the screen each time. */
export const watch: Program = function* (process) {
  const options = readOptions(process.argv.slice(1), { flags: 'tdex', values: 'n', inOrder: true });
  if (options.wrong !== undefined || options.operands.length === 0)
    return usage(process, 'watch [-n SEC] [-t] PROG ARGS', options.wrong);
  const pause = Math.max(0.1, Number(options.value('n') ?? 2));
  const line = options.operands.join(' ');
  for (;;) {
    const title = `Every ${pause.toFixed(1)}s: ${line}`;
    const when = dateText(process.sim.now, '').slice(0, 24);
    process.stdout(`\x1b[H\x1b[J${options.has('t') ? '' : `${title.padEnd(54)}${when}\n\n`}`);
    yield* call(derive(process, { argv: ['sh', '-c', line] }), 'watch');
    yield sleep(process.sim, pause * second);
  }
};
