import { t } from '../../model/l10n';

/** Returns the map's translated texts. Results, changes and kinds of boxes are their own keys. */
export function mapStrings(): Record<string, string> {
  return {
    viewConnections: t('Connections'),
    connection: t('Connection'),
    connectionCounts: t('{0} connections', '{0}'),
    works: t('works'),
    'partly checked': t('partly checked'),
    'not checked': t('not checked'),
    fails: t('fails'),
    new: t('new'),
    lost: t('lost'),
    broken: t('broken'),
    entrance: t('Host or published port'),
    proxy: t('Proxy'),
    service: t('Service'),
    host: t('Host name that matches no service'),
    arrowLabel: t('Connection from {0} to {1}, at {2}: {3}', '{0}', '{1}', '{2}', '{3}'),
    fold: t('Fold the stack {0}', '{0}'),
    folded: t('Folded group of {0}', '{0}'),
    legend: t('Filter the connections by their result'),
    result: t('Result'),
    steps: t('Steps'),
    cause: t('Cause'),
    remark: t('Note'),
    fix: t('Fix'),
    declaredAt: t('Declared in'),
    declaration: t('{0} of the service {1}', '{0}', '{1}'),
    needs: t('Needs'),
    neededBy: t('Needed by'),
    noneDeclared: t('No connections were found in the services’ settings.'),
    moreConnections: t('The table lists {0} more connections.', '{0}'),
    noConnections: t(
      'No service declares a connection. Published ports, routes and host names in variables appear here as arrows.',
    ),
    noMatches: t('No connection matches the filter.'),
    tryingConnections: t('Testing the connections…'),
    mapHint: t('Find: db, 5432, fails…'),
    mapHelp: t(
      'Use the arrow keys to move between services and connections, Enter to show details or to fold and unfold a stack, and Escape to close the details. The Table view shows the same information as text.',
    ),
  };
}
