import { english } from '../formats/message';
import { withImageRecords } from '../simulation/daemon/images/images-text';
import { completeProject } from '../trials/analysis/complete';
import { findKnownProfile } from '../trials/analysis/trial';
import { hasMissingInputs } from '../trials/complete/fitting/complete-stack';
import { defaultChaosLimits } from '../trials/exercises/chaos/chaos';
import { judgeChaos, reportOfChaos, statusOfChaos } from '../trials/exercises/chaos/report';
import { tryChaos } from '../trials/exercises/chaos/stack-chaos';
import { reportText } from '../trials/report/text';
import { parseDurationOption, wholeNumber } from './arguments';
import { openOneStack } from './open';
import { printHelp } from './options/help';
import { readCommandLine } from './options/read';
import { paletteOf } from './palette';
import { Progress } from './plans/progress';
import { missingHelp, printTrial, readRequest } from './try-stack';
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
  return printTrial(values, async () => {
    const opened = await openOneStack('chaos', values, positionals);
    const { request, outside } = await readRequest(opened, values);
    const { stacks, unread, settings } = await completeProject(opened, request);
    const [stack] = stacks;
    if (!stack) throw new Error(unread[0]?.error);

    const { cluster, imagesFile, trial } = settings;
    const inputs = {
      cluster,
      stack,
      disk: trial.disk,
      host: trial.host,
      profile: findKnownProfile(settings),
      images: withImageRecords(imagesFile?.text, stack.imageRecords),
    };
    const shown = { stacks: [stack], project: opened.own.project, known: cluster };
    const progress = new Progress(1);
    const trying = progress.during(() => tryChaos(inputs, { ...disturbance, progress: progress.onDisturb }));
    const whole = await trying.catch(async (error: Error) => {
      const hint = hasMissingInputs(stack.missing) ? `\n${missingHelp.trimEnd()}` : '';
      throw new Error((await outside.hiddenIn(error.message, shown)) + hint);
    });

    const report = await outside.hiddenIn(whole, shown);
    const judgements = judgeChaos(report);
    const text = reportText(reportOfChaos(report, judgements), paletteOf());
    const guessed = report.guessed.map(({ message }) => english(message));
    return { report: { ...report, guessed }, text, status: statusOfChaos(report, judgements) };
  });
}
