// Words the headline and the tables of a running swarm's report.

import type { Matrix } from '../../diagnosis/probe/probe';
import type { Cell } from '../../diagnosis/probe/problems';
import type { BalancerOutcome } from '../../diagnosis/probe/script';
import type { Message } from '../../formats/message';
import { say } from '../../formats/message';
import { joinSentences } from '../../observation/fixes';
import type { FailingSite } from '../../observation/swarm-problem';
import { shortList, verbatim } from '../../observation/swarm-problem';
import { stops, toSeverity } from '../../problems/judgement';
import { unlessShared } from '../../rules/data/separation';
import { siteFailed } from '../../rules/routes/site-failed';
import type { JudgedSwarm } from '../doctor/judged';
import type { WaitEnd } from '../doctor/report';
import type { PowerLoss } from '../doctor/what-if';
import type { Downtime } from '../doctor/what-if-clients';
import type { ReportCell, ReportTable } from './report';

type Table = ReportTable<Message>;
type TableCell = ReportCell<Message>;

/** Names the sites that fail, and then sums up the rest. */
export function headlineOf(judged: JudgedSwarm): Message {
  const sites = listFailingSites(judged);
  const down = new Set(sites.flatMap(({ name, isDown }) => (isDown ? name : [])));
  const failing = shortList(sites.map(({ name }) => name).filter((name) => !down.has(name)));

  const sentences = [
    ...(down.size > 0
      ? [down.size === 1 ? say('{0} is down.', shortList(down)) : say('These sites are down: {0}.', shortList(down))]
      : []),
    ...(failing ? [say('Requests to {0} fail.', failing)] : []),
  ];
  const summary = judged.wait ? summarizeWait(judged.wait, judged) : countProblems(judged);
  return sentences.reduceRight((rest, sentence) => joinSentences(sentence, rest), summary);
}

/** An asked address is left out if another problem names its host. */
function listFailingSites({ findings }: JudgedSwarm): FailingSite[] {
  const hosts = new Set(findings.flatMap(({ problem }) => problem.sites ?? []).map(({ name }) => name));
  return findings.flatMap(({ problem: { code, subject, sites = [] } }) =>
    code === siteFailed.code && hosts.has(new URL(subject.name).hostname) ? [] : sites,
  );
}

function summarizeWait(
  { stack, took, outcome, excused }: WaitEnd,
  { findings, lacksConnections }: JudgedSwarm,
): Message {
  if (outcome === 'failed') return say('The deployment of {0} has failed after {1}.', stack, took);
  if (outcome === 'unread')
    return say("The state of {0} is unknown after {1}, because the swarm can't be read.", stack, took);
  if (outcome === 'open') return say("The stack {0} isn't well after {1}, and the time is up.", stack, took);

  if (findings.some((one) => stops(one) || one.level === 'harm'))
    return say("The tasks of {0} are steady after {1}, but the stack doesn't work as it should.", stack, took);
  if (lacksConnections)
    return say("The tasks of {0} are steady after {1}, but the rest couldn't be examined.", stack, took);

  const sites = findings.flatMap(({ problem: { code, subject } }) => (code === siteFailed.code ? subject.name : []));
  const exceptions = [excused, ...sites].filter(Boolean).join(', ');
  return exceptions
    ? say('The stack {0} is well after {1}, apart from {2}.', stack, took, exceptions)
    : say('The stack {0} is well after {1}.', stack, took);
}

function countProblems({ findings, examined }: JudgedSwarm): Message {
  const [errors = 0, warnings = 0] = ['error', 'warning'].map(
    (wanted) => findings.filter((one) => toSeverity(one) === wanted).length,
  );
  const counts = say('Errors: {0}, warnings: {1}.', errors, warnings);
  if (!examined) return say("The diagnosis is incomplete: parts of the swarm couldn't be read. {0}", [counts]);
  return say(
    '{0} Examined nodes: {1}, services: {2}, networks: {3}.',
    [errors + warnings > 0 ? counts : say('No errors or warnings.')],
    examined.nodes,
    examined.services,
    examined.networks,
  );
}

export const tablesOf = ({ whatIf, probe }: JudgedSwarm): Table[] => [
  ...(whatIf ? [lossTable(whatIf)] : []),
  ...(probe ? [matrixTable(probe), balancerTable(probe)] : []),
];

const plain = (text: Message): TableCell => ({ lines: [text] });
const bad = (lines: readonly Message[]): TableCell =>
  lines.length > 0 ? { lines, isBad: true } : plain(verbatim('-'));

function lossTable(losses: readonly PowerLoss[]): Table {
  return {
    title: say('If a node loses power'),
    header: [say('Node'), say('Quorum'), say('Goes down'), say("Can't be rescheduled"), say('Data stays behind')],
    rows: losses.map(({ node, quorumHolds, down, clients = [], noPlace, dataLeft }) => [
      plain(verbatim(node)),
      quorumHolds ? plain(say('holds')) : bad([say('is lost')]),
      bad([...down.map(downLine), ...clients.map(clientLine)]),
      bad(
        quorumHolds
          ? noPlace.map(({ service, reason }) => say('{0}: {1}', service, [reason]))
          : [say('no task can be rescheduled')],
      ),
      bad(dataLeft.map(dataLine)),
    ]),
    legend: say(
      'These results come from a copy of the swarm. A service counts as down while none of its tasks runs. Services that depend on such a service may go down too.',
    ),
  };
}

function withDuration(name: string, { seconds, neverReturns }: Downtime): Message {
  if (neverReturns) return say('{0} is down until you restart it', name);
  return seconds === null
    ? say('{0} is down until the node is back', name)
    : say('{0} is down for {1} s', name, seconds);
}

function downLine(downtime: Downtime): Message {
  const { service, needs } = downtime;
  if (!needs) return withDuration(service, downtime);
  return say('{0} goes down, and loses a dependency: {1}', service, [withDuration(needs.join(', '), downtime)]);
}

const clientLine = (client: Downtime): Message =>
  say('{0} loses a dependency: {1}', client.service, [withDuration(client.needs?.join(', ') ?? '', client)]);

function dataLine({ service, sources, lost, mayBeShared }: PowerLoss['dataLeft'][number]): Message {
  const parts = sources.map((source) => {
    if (lost?.includes(source)) return say('the data in {0} is lost (no named volume)', source);
    return mayBeShared?.includes(source) ? unlessShared(verbatim(source)) : verbatim(source);
  });
  return say('{0}: {1}', service, parts);
}

const marks: Readonly<Record<Cell, string>> = { ok: '✓✓✓', large: '✓✓✗', small: '✓✗?', name: '✗??', unknown: '???' };

function matrixTable({ network, nodes, cells }: Matrix): Table {
  // With many nodes, the columns are numbered so that the table fits.
  const isWide = nodes.length > 6;
  return {
    title: say('Network probe of {0}', network),
    header: [say('From / to'), ...nodes.map((node, index) => verbatim(isWide ? String(index + 1) : node))],
    rows: cells.map((row, index) => [
      plain(verbatim(isWide ? `${index + 1} ${nodes[index]}` : nodes[index]!)),
      ...row.map((cell) => ({ lines: [verbatim(marks[cell])], isBad: cell !== 'ok' && cell !== 'unknown' })),
    ]),
    legend: say(
      'Each cell shows three tests (DNS lookup, small response, large response): ✓ works, ✗ fails, ? not checked.',
    ),
  };
}

const outcomes: Readonly<Record<BalancerOutcome, TableCell>> = {
  ok: plain(say('works')),
  partly: bad([say('loses requests')]),
  refused: bad([say('refused')]),
  silent: bad([say('no answer')]),
  unknown: plain(say('not checked')),
};

const balancerTable = ({ nodes, virtualIP, mesh }: Matrix): Table => ({
  title: say('Load balancing'),
  header: [say('Node'), say('Virtual IP'), mesh ? say('Routing mesh, port {0}', mesh.port) : say('Routing mesh')],
  rows: nodes.map((node, at) => [
    plain(verbatim(node)),
    outcomes[virtualIP[at]!],
    outcomes[mesh?.nodes[at] ?? 'unknown'],
  ]),
  legend: say(
    "On each node, a test task sends requests to the test service's virtual IP, and to its published port on the same node.",
  ),
});
