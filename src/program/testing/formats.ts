import { once } from 'es-toolkit/function';
import { connections } from '../connections/command';
import { doctor, printJudged } from '../doctor';
import { runPlan } from '../plan';
import { printTrial } from '../try-stack';
import { run } from './run';

export type Format = 'text' | 'json' | 'markdown';
type Draw = (format: Format) => Promise<number | undefined>;

/** Runs a command in its first format, and passes on a function that draws the same result in another one. */
type Command = (args: string[], keep: (draw: Draw) => void) => Promise<number>;

/** The outcome of a trial has its text and its JSON, but no other format. */
const withTrial =
  (command: typeof connections): Command =>
  (args, keep) =>
    command(args, (values, attempt, unreadable) => {
      const outcome = once(attempt);
      keep((format) => printTrial({ ...values, format }, outcome, unreadable));
      return printTrial(values, outcome, unreadable);
    });

const commands: Record<string, Command> = {
  plan: withTrial((args, print) => runPlan(args, true, print)),
  connections: withTrial(connections),
  doctor: (args, keep) =>
    doctor(args, (judged, first) => {
      keep(async (format) => void printJudged(judged, format));
      printJudged(judged, first);
    }),
};

/** Analyses once, and returns the result for each format. All get the standard error of the first. */
export async function runInFormats(name: string | undefined, args: readonly string[], formats: readonly Format[]) {
  let draw: Draw | undefined;
  const first = await run(() => commands[name!]!([...args, `--format=${formats[0]}`], (kept) => (draw = kept)));

  const results = [{ ...first, format: formats[0] }];
  for (const format of formats.slice(1)) {
    const { out, status } = await run(async () => (await draw!(format)) ?? first.status);
    results.push({ ...first, out, status, format });
  }
  return results;
}
