// `swarmscope history`: lists the releases of a stack, with what each has changed. It only reads.
import type { ListedRelease } from '../../deploy/list-releases';
import { listReleases } from '../../deploy/list-releases';
import { readHistories } from '../../deploy/session';
import { english } from '../../formats/message';
import { escapeCiCommands, formatJson, oneLine } from '../../formats/one-line';
import { describeFields } from '../../stack/change/field-text';
import type { ServiceChange } from '../../stack/compare/compare-stack';
import { describeRequests } from '../../stack/releases/words';
import { withoutPrivateValues } from '../../stack/snapshot/private-values';
import { printHelp } from '../options/help';
import { readCommandLine } from '../options/read';
import { isPassedOn } from '../passed-on';
import { withSwarm } from '../real-swarm';
import { catchFailure } from '../usage';
import { readStatedStack, refuseEmptyArguments } from './request';

export async function history(args: readonly string[]): Promise<number> {
  const { values } = readCommandLine('history', args);
  if (values.help) return printHelp('history');

  return catchFailure(async () => {
    refuseEmptyArguments(values, []);
    const stated = values.stack === undefined ? await readStatedStack(values, []) : undefined;
    const stack = stated?.stack ?? values.stack ?? '';
    const [read] = await withSwarm(values, (client) => readHistories({ client }, [stack]));
    if (!read?.records.length) throw new Error(`the swarm has no stack ${stack}`);

    const all = listReleases(read, values['show-values'] === true);
    const specs = read.records.flatMap(({ services }) => services);
    const releases = isPassedOn(values) ? withoutPrivateValues(all, { swarm: read.cluster, specs }) : all;
    process.stdout.write(
      values.format === 'json' ? formatJson({ stack, releases: releases.map(toJson) }) : toText(releases),
    );
    return 0;
  });
}

const toJson = ({ words: _, ...release }: ListedRelease) => release;

const resultWords: Partial<Record<ListedRelease['result'], string>> = {
  found: 'made by another tool',
  sent: 'sent, result unseen',
};

function toText(releases: readonly ListedRelease[]): string {
  const lines = releases.flatMap(({ number, words, result, restores, isRunning, changes, requests }) => {
    const marks = [
      resultWords[result] ?? result,
      restores !== undefined && `rollback to ${restores}`,
      isRunning && 'running',
    ];
    const head = [`Release ${number}`, ...words, marks.filter(Boolean).join(', ')].filter(Boolean).join('  ');
    const details = changes?.flatMap(describeChange) ?? ['The release before it is no longer kept.'];
    const cost = requests ? [english(describeRequests(requests))] : [];
    return [head, ...[...(details.length > 0 ? details : ['No service changes.']), ...cost].map((line) => `  ${line}`)];
  });
  return escapeCiCommands(lines.map((line) => `${oneLine(line)}\n`).join(''));
}

function describeChange({ service, change, fields }: ServiceChange): string[] {
  if (change === 'remove') return [`- ${service}`];
  if (change === 'create') return [`+ ${service}  ${fields[0]?.new}`];
  return describeFields(fields).map((text) => `~ ${service}  ${english(text)}`);
}
