import { defaultProfile, profileNames } from '../api';
import { oneLineIn } from '../formats/one-line';
import { defaultChaosLimits } from '../trials/chaos/chaos';
import { tryChaos } from '../trials/chaos/stack-chaos';
import { chaosText } from '../trials/chaos/text';
import { assumptionLines } from '../trials/plan/text';
import { formatChoices, parseDurationOption, readArguments, wholeNumber } from './arguments';
import { trialOptions, trialUsage, tryStack } from './try-stack';
import { UsageError } from './usage';

const usage = `Usage: swarmscope chaos [OPTIONS] STACK.yml...

Deploy a stack on a simulated cluster, cause random failures, and report the effects on its services

Options:
      --seed N              Number that selects the failures; the same seed repeats them (default 1)
      --for DURATION        Duration in cluster time (default 30m)
      --allow-below TIME    Longest time that a service may have too few tasks (default 5m)
      --allow-down TIME     Longest time that a service may have no task (default 0s)
      --allow-failed SHARE  Share of DNS lookups and requests that may fail, from 0 to 1 (default 0.05)
${trialUsage}
      --profile NAME        Engine of the cluster: ${formatChoices(profileNames)} (default: that of the running
                            swarm, else ${defaultProfile})
      --format FORMAT       text or json (default text)

Nodes lose power or their network, packets get lost, containers crash, the registry fails, and updates restart services.
The exit status is 1 if the effects exceed a limit or a service does not recover, and 2 if a file can't be read or the
engine refuses the stack.
`;

const options = {
  ...trialOptions,
  seed: { type: 'string' },
  for: { type: 'string' },
  'allow-below': { type: 'string' },
  'allow-down': { type: 'string' },
  'allow-failed': { type: 'string' },
} as const;

export async function chaos(args: readonly string[]): Promise<number> {
  const { values, positionals } = readArguments(args, options);
  if (values.help) {
    process.stdout.write(usage);
    return 0;
  }
  const failed = Number(values['allow-failed'] ?? defaultChaosLimits.failed);
  if (!(failed >= 0 && failed <= 1)) {
    throw new UsageError(`--allow-failed must be a number from 0 to 1, not '${values['allow-failed']}'`);
  }
  const disturbance = {
    seed: wholeNumber(values.seed ?? '1', '--seed', 0, 2 ** 31 - 1),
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
    async ({ cluster, disk, host, profile, images, assumed, missing, ...stack }) => {
      const report = await tryChaos({ cluster, stack, disk, host, profile, images, assumed, missing }, disturbance);
      return {
        report,
        text: [...assumptionLines(report), chaosText(oneLineIn(report))].join('\n'),
        status: report.violations.length === 0 ? 0 : 1,
      };
    },
  );
}
