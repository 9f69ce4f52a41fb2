import type { TaskExplanation } from '../../api';
import { formatDateTime } from './age';
import { t } from './l10n';
import { escapeMarkdown, escapeTableCell } from './markdown';

/** Renders a task's placement as Markdown: the verdict, each node's filter results, and remedies. */
export function explanationPage(name: string, explanation: TaskExplanation, isReal = false): string {
  const chosen = explanation.nodes.find((node) => node.nodeID === explanation.chosen?.nodeID);
  return [
    `# ${escapeMarkdown(explanation.outcome === 'pending' ? t('Why {0} is pending', name) : t('Why {0} runs on this node', name))}`,
    verdict(explanation, isReal, chosen?.hostname),
    explanation.message && `> ${escapeMarkdown(explanation.message)}`,
    remedies(explanation),
    explanation.nodes.length > 0 && `## ${t('Nodes and filters')}\n\n${filterTable(explanation)}`,
    rankTable(explanation),
    isReal &&
      t(
        'Docker doesn’t record its scheduling decisions, so Swarmscope ran the scheduler’s filters on the current nodes of this real swarm. It didn’t check cluster volumes.',
      ),
    `*${escapeMarkdown(t('This page shows the state at {0} (simulated time).', formatDateTime(explanation.at)))}*`,
  ]
    .filter((part) => part)
    .join('\n\n')
    .concat('\n');
}

function verdict({ outcome, chosen }: TaskExplanation, isReal: boolean, hostname = ''): string {
  const bold = `**${escapeMarkdown(hostname)}**`;
  if (outcome === 'pending')
    return t('No node passes all of the scheduler’s filters. The task waits until a suitable node is available.');
  if (outcome === 'not scheduled') return t('The scheduler has not placed this task.');
  if (outcome === 'confirmed' || chosen?.by === 'preassigned') {
    return t(
      'The service is global, so this task was created for the node {0}. The scheduler only checked that this node can run it.',
      bold,
    );
  }
  switch (chosen?.by) {
    case 'only node':
      return t('Only {0} passes all of the scheduler’s filters.', bold);
    case 'recent failures':
      return t('The scheduler chose {0}, because this service failed on the other nodes recently.', bold);
    case 'service tasks':
      return t('The scheduler chose {0}, because it ran the fewest tasks of this service.', bold);
    case 'total tasks':
      return t('The scheduler chose {0}, because it ran the fewest tasks in total.', bold);
    case 'spread preference':
      return t(
        'The scheduler chose {0} because of the spread preference, which groups the nodes by a label. This node’s group had the fewest tasks.',
        bold,
      );
    default:
      if (isReal) return t('The task is on {0}. A real engine doesn’t keep the reason why it chose a node.', bold);
      return t('The scheduler chose {0}. Several nodes were equally good.', bold);
  }
}

function remedies({ remedies: list }: TaskExplanation): string {
  if (list.length === 0) return '';
  return `## ${t('Solutions')}\n\n${list.map((remedy) => `- ${escapeMarkdown(remedy)}`).join('\n')}`;
}

/** Renders a table of nodes, with a column for each filter that was enabled for any node. */
function filterTable({ nodes }: TaskExplanation): string {
  const filters = [...new Set(nodes.flatMap((node) => node.verdicts.filter((v) => v.enabled).map((v) => v.filter)))];
  const header = [t('Node'), ...filters];
  const rows = nodes.map((node) => [
    node.eligible ? `**${escapeTableCell(node.hostname)}**` : escapeTableCell(node.hostname),
    ...filters.map((filter) => {
      const found = node.verdicts.find((candidate) => candidate.filter === filter);
      if (!found?.enabled) return '–';
      return [found.passed ? '✓' : '✗', found.value && escapeTableCell(found.value)].filter((part) => part).join(' ');
    }),
  ]);
  return table(header, rows);
}

function rankTable({ nodes, chosen }: TaskExplanation): string {
  const ranked = nodes.filter((node) => node.rank);
  if (ranked.length === 0) return '';
  const rows = ranked.map((node) => [
    node.nodeID === chosen?.nodeID ? `**${escapeTableCell(node.hostname)}** ←` : escapeTableCell(node.hostname),
    String(node.rank?.recentFailures),
    String(node.rank?.serviceTasks),
    String(node.rank?.totalTasks),
  ]);
  const header = [t('Node'), t('Recent failures'), t('Tasks of this service'), t('All tasks')];
  return `## ${t('Ranking')}\n\n${t('The scheduler compares the columns of this table from left to right, and prefers the node with the smaller number.')}\n\n${table(header, rows)}`;
}

function table(header: readonly string[], rows: readonly (readonly string[])[]): string {
  const line = (cells: readonly string[]): string => `| ${cells.join(' | ')} |`;
  return [line(header), line(header.map(() => '---')), ...rows.map(line)].join('\n');
}
