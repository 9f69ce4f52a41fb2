import { oneLineIn } from '../formats/one-line';
import { withImageRecords } from '../simulation/daemon/images/images-text';
import { defaultChaosLimits } from '../trials/chaos/chaos';
import { tryChaos } from '../trials/chaos/stack-chaos';
import { chaosText } from '../trials/chaos/text';
import { assumedLines } from '../trials/fitting/assumption';
import { assumptionLines } from '../trials/plan/text';
import { parseDurationOption, wholeNumber } from './arguments';
import { printHelp } from './options/help';
import { readCommandLine } from './options/read';
import { tryStack } from './try-stack';
import { UsageError } from './usage';

export async function chaos(args: readonly string[]): Promise<number> {
  const { values, positionals } = readCommandLine('chaos', args);
  if (values.help) return printHelp('chaos');

  const failed = Number(values['allow-failed'] ?? defaultChaosLimits.failed);
  if (!(failed >= 0 && failed <= 1)) {
    throw new UsageError(`--allow-failed must be a number from 0 to 1, not '${values['allow-failed']}'`);
  }
  const disturbance = {
    seed: wholeNumber(values.seed, '--seed', 0, 2 ** 31 - 1),
    lasts: parseDurationOption(values.for, '--for') ?? 30 * 60_000,
    allow: {
      below: parseDurationOption(values['allow-below'], '--allow-below') ?? defaultChaosLimits.below,
      down: parseDurationOption(values['allow-down'], '--allow-down') ?? defaultChaosLimits.down,
      failed,
    },
  };
  return tryStack(
    'chaos',
    values,
    positionals,
    async ({ cluster, disk, host, profile, assumptions, missing, ...stack }, hidden) => {
      const images = withImageRecords(stack.images, stack.imageRecords);
      const assumed = assumedLines(assumptions);
      const report = await hidden(
        await tryChaos({ cluster, stack, disk, host, profile, images, assumed, missing }, disturbance),
      );
      return {
        report,
        text: [...assumptionLines(report), chaosText(oneLineIn(report))].join('\n'),
        status: report.violations.length === 0 ? 0 : 1,
      };
    },
  );
}
