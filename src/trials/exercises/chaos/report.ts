// Judges a chaos run, and builds its report.

import { formatDuration } from '../../../formats/duration';
import type { Message } from '../../../formats/message';
import { english, say } from '../../../formats/message';
import { verbatim } from '../../../observation/swarm-problem';
import type { Judgement } from '../../../problems/judgement';
import { stops } from '../../../problems/judgement';
import type { Problem } from '../../../problems/problem';
import { doubtOf } from '../../../rules/on-copy';
import { restsOnExample } from '../../../rules/unchecked/stand-in';
import { incompleteCopy } from '../../../rules/unchecked/uncopied';
import { judge } from '../../judge/judge';
import { assumedSection } from '../../report/of-plan';
import { specificDoubts } from '../../report/open-questions';
import type { Report, ReportTable, Words } from '../../report/report';
import { entriesOf, entryOf, withEntries, wordTable } from '../../report/report';
import type { ChaosReport, InjectedFault, Violation } from './chaos';
import { describeFault } from './fault-words';
import type { Probe } from './probes';
import type { ChaosResult } from './stack-chaos';

export function judgeChaos({ violations, doubts, guessed }: ChaosResult): Judgement[] {
  const standIns = new Set<string | undefined>(guessed.flatMap(({ services = [] }) => services));
  const toProblem = (one: Violation): Problem => {
    const message = describeViolation(one);
    const services = 'probe' in one ? [one.probe.from, ...one.probe.servers] : [one.service];
    if (!services.some((service) => standIns.has(service))) return { code: one.kind, level: 'failure', message };
    return doubtOf(restsOnExample, [], say('With a stand-in in place of the real program: {0}', [message]));
  };

  return judge([
    ...violations.map(toProblem),
    ...guessed,
    ...doubts.map((error) => doubtOf(incompleteCopy, [], verbatim(error))),
  ]);
}

const headlines = ['the test has passed', 'the test has failed', 'the test is undecided'] as const;

/** A run in which only stand-ins exceed a limit neither passes nor fails. */
export function statusOfChaos({ violations }: ChaosReport, judgements: readonly Judgement[]): 0 | 1 | 2 {
  if (judgements.some(stops)) return 1;
  return violations.length > 0 ? 2 : 0;
}

export function reportOfChaos(result: ChaosResult, judgements: readonly Judgement[], words: Words = english): Report {
  const { seed, lasted, probes, violations, assumed, assumedImages } = result;
  // A violation is no cause with a page, so its code would lead nowhere.
  const problems = judgements.filter(stops).map((one) => ({ ...entryOf(one, words), code: undefined }));
  const status = statusOfChaos(result, judgements);

  const limits = violations.some(({ kind }) => kind === 'ill')
    ? [words(say('Swarmscope simulates only common images. Your own images may behave differently on a real swarm.'))]
    : [];
  const sections = [
    { title: words(say('Not checked')), entries: [...specificDoubts(judgements, words), ...entriesOf(limits)] },
    assumedSection(assumed.map((line) => ({ line }))),
    {
      title: 'Assumed to work, as these images have no description (add one with "x-swarmscope" or --images)',
      entries: entriesOf(assumedImages),
    },
  ];
  const tables = [serviceTable(result), probeTable(probes), faultTable(result)].filter(({ rows }) => rows.length > 0);

  return {
    title: words(say('Chaos from seed {0}, for {1}', seed, time(lasted))),
    verdict: { isClear: status === 0, headline: headlines[status] },
    basis: { swarm: [words(say('It ran on a simulated swarm. Use the same seed to repeat it.'))], stacks: [] },
    problems,
    counts: [words(countProbes(probes))],
    tables: tables.map((table) => wordTable(table, words)),
    sections: withEntries(sections),
    advice: [],
  };
}

function describeViolation(violation: Violation): Message {
  switch (violation.kind) {
    case 'down':
    case 'below': {
      const { kind, service, lasted, allowed } = violation;
      return kind === 'down'
        ? say('{0} had no running task for {1}. The limit is {2}.', service, time(lasted), time(allowed))
        : say('{0} had too few running tasks for {1}. The limit is {2}.', service, time(lasted), time(allowed));
    }
    case 'update':
      return say('The last update of {0} is stuck: {1}', violation.service, violation.state);
    case 'ill':
      return say('{0} doesn’t run, even when no fault is simulated: {1}', violation.service, violation.why);
    case 'lost':
      return say('{0} did not recover: {1}', violation.service, violation.why);
    default: {
      const { probe, allowed } = violation;
      const share = percent(probe.failed / probe.asked);
      return say('{0} failed {1}% of the time. The limit is {2}%.', [describeProbe(probe)], share, percent(allowed));
    }
  }
}

function describeProbe({ kind, from, what }: Probe): Message {
  const client = from ?? [say('outside the swarm')];
  return kind === 'name'
    ? say('The lookup of {0} from {1}', what, client)
    : say('The request to {0} from {1}', what.replace('*', 'NODE'), client);
}

function countProbes(probes: readonly Probe[]): Message {
  if (probes.length === 0)
    return say('No connection was tested: no service names another that it reaches, and no published port answers.');

  const failing = probes.filter(({ failed }) => failed > 0);
  return say('DNS lookups and requests that failed at times: {0} of {1}.', failing.length, probes.length);
}

const cell = (text: string | Message) => ({ lines: [typeof text === 'string' ? verbatim(text) : text] });
const timeCell = (milliseconds: number) => cell(milliseconds > 0 ? time(milliseconds) : '-');

const serviceTable = ({ services }: ChaosReport): ReportTable<Message> => ({
  title: say('Services'),
  header: [say('Service'), say('Fewest tasks'), say('All shortages'), say('Longest shortage'), say('Longest outage')],
  rows: services.map(({ service, wanted, lowest, below, longest, down }) => [
    cell(service),
    cell(`${lowest}/${wanted}`),
    ...[below, longest, down].map(timeCell),
  ]),
  legend: say('In a shortage, a service runs too few tasks. In an outage, it runs none.'),
});

const probeTable = (probes: readonly Probe[]): ReportTable<Message> => ({
  title: say('DNS lookups and requests'),
  header: [say('Connection'), say('Failed')],
  rows: probes
    .filter(({ failed }) => failed > 0)
    .map((probe) => [cell(describeProbe(probe)), cell(`${probe.failed}/${probe.asked}`)]),
  legend: say('All of them worked before the faults.'),
});

function faultTable({ faults, updates }: ChaosReport): ReportTable<Message> {
  const events = [
    ...faults.map((injected) => ({ ...injected, text: describeInjected(injected) })),
    ...updates.map(({ at, service }) => ({ at, until: at, text: say('An update restarts all tasks of {0}', service) })),
  ].sort((a, b) => a.at - b.at);

  return {
    title: say('Faults'),
    header: [say('Time'), say('Healed after'), say('Fault')],
    rows: events.map(({ at, until, text }) => [cell(time(at)), timeCell(until - at), cell(text)]),
    legend: say('The times are simulated, and count from the start of the test.'),
  };
}

function describeInjected({ fault, container }: InjectedFault): Message {
  const [label, ...details] = describeFault(fault, container);
  return details.length > 0 ? say('{0}: {1}', [label], details) : label;
}

const percent = (share: number): number => Math.round(share * 1_000) / 10;

/** Formats milliseconds as a Go duration. A time of over a second is rounded to seconds. */
function time(milliseconds: number): string {
  const step = milliseconds < 1_000 ? 1 : 1_000;
  return formatDuration(Math.round(milliseconds / step) * step * 1e6);
}
