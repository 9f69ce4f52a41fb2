// In a mystery, the panel shows what the DNS answers, and leaves the reason to the reader.
import { t } from '../../model/l10n';
import type { Cause, Explanation, Fix, PanelState } from '../protocol';

export const explainFix = (): Fix => ({ kind: 'explain', label: t('Let the Views Explain') });

function offerCauses(causes: readonly Cause[]): Cause[] {
  if (causes.length === 0) return [];
  return [
    { text: t('This is a mystery, so the panel holds its explanation back.'), fixes: [explainFix()], isNote: true },
  ];
}

const holdBack = (finding: Explanation): Explanation => ({ ...finding, causes: offerCauses(finding.causes) });

export function withoutCauses(state: PanelState): PanelState {
  const { history, everywhere, watch } = state;
  return {
    ...state,
    // The steps of a lookup name the networks and the records that it has missed.
    history: history.map((answer) => ({ ...answer, finding: holdBack(answer.finding), trace: [] })),
    everywhere: everywhere && {
      ...everywhere,
      rows: everywhere.rows.map((row) => ({ ...row, finding: holdBack(row.finding) })),
      causes: offerCauses(everywhere.causes),
    },
    watch: watch && { ...watch, finding: watch.finding && holdBack(watch.finding) },
  };
}
