import type { Observation, SwarmProblem } from '../../diagnosis';
import type { Message } from '../../formats/message';
import { oneLine } from '../../formats/one-line';
import { placeText } from '../../formats/place';
import { byID } from '../../observation/observation';
import { aboutService } from '../../observation/swarm-problem';
import type { Judgement } from '../../problems/judgement';
import { judgeSwarm } from '../../trials/doctor/judged';
import type { Examination } from '../../trials/doctor/report';
import { reportOfSwarm } from '../../trials/report/of-swarm';
import type { Entry } from '../../trials/report/report';
import { entryOf } from '../../trials/report/report';
import { editorText } from '../../views/model/editor-text';
import { t } from '../../views/model/l10n';
import { editorCommand } from '../../views/model/remedies';
import type { App } from '../app';
import { remedyButtons, remedyCommand } from '../commands/remedies';
import { htmlText } from '../stacks/model/html';
import { reportParts } from '../stacks/model/plan-entries';
import { noLinks } from '../stacks/model/plan-links';
import type { MountedPlace } from './places';
import { splitAtPlaces } from './places';

interface Link {
  readonly label: string;
  readonly command: string;
  readonly argument: object;
}

export const messageLine = (message: Message): string => oneLine(editorText(message));

/** Draws a diagnosis as HTML. The links' commands stay in the extension, so the page can't run other commands. */
export function drawDiagnosis(app: App, examination: Examination, swarm: Observation) {
  const links = new Map<string, Link>();
  const register = (link: Link) => {
    const id = `link-${links.size}`;
    links.set(id, link);
    return { id, label: link.label };
  };

  const toEntry = (finding: Judgement<SwarmProblem>): Entry => ({
    ...entryOf(finding, messageLine),
    evidence: finding.evidence?.map(messageLine).filter((line) => line !== messageLine(finding.message)),
    service: finding.problem.subject.name,
    command: editorCommand(finding.problem.command && oneLine(finding.problem.command)),
    buttons: listButtons(app, finding.problem, swarm).map(register),
    isFolded: finding.level === 'note',
  });
  const report = reportOfSwarm(judgeSwarm(examination), { words: messageLine, toEntry });

  const byName = new Map(swarm.services?.map((service) => [service.Spec.Name, service]));
  const drawPart = (part: string | MountedPlace) => {
    if (typeof part === 'string') return htmlText(part);

    const argument = { connection: { kind: 'upstream', host: '', ...part } };
    const { id, label } = register({ label: placeText(part.declaredIn), command: 'swarmscope.openPlace', argument });
    return `<a id="${id}" href="#">${htmlText(label)}</a>`;
  };
  const text = (line: string, service: string) => splitAtPlaces(line, byName, service).map(drawPart).join('');

  const parts = [`<h2>${htmlText(report.title)}</h2>`, ...reportParts(report, { links: { ...noLinks, text } })];
  return { html: parts.join(''), links };
}

function listButtons(app: App, problem: SwarmProblem, { services }: Observation): Link[] {
  const { subject, serviceIDs = [], question } = problem;
  const affected = [...new Set(serviceIDs)].filter((id) => id !== subject.id).flatMap((id) => byID(services, id) ?? []);
  const rows = [subject, ...affected.slice(0, 4).map(aboutService)].filter(({ kind }) => kind !== 'swarm');

  return [
    ...(question ? [{ label: t('Ask DNS'), command: 'swarmscope.askDns', argument: { connection: question } }] : []),
    ...remedyButtons(app, problem, byID(services, subject.id)).map((button) => ({ ...button, command: remedyCommand })),
    ...rows.map(({ kind, id, name }) => ({
      label: t('Show {0}', name),
      command: 'swarmscope.revealRow',
      argument: { type: kind, id },
    })),
  ];
}
