import { Refusal } from './documents';

interface Role {
  readonly role: string;
  readonly db: string;
}

const reads = 'find count distinct listIndexes dbStats';
const shapes = 'listIndexes dbStats create createIndexes drop';
const accounts = 'usersInfo createUser dropUser updateUser grantRolesToUser';
const watches = 'dbStats serverStatus replSetGetStatus replSetGetConfig';
const manages = 'replSetGetStatus replSetGetConfig replSetInitiate replSetReconfig replSetStepDown setDefaultRWConcern';

/** The commands allowed by each role that exists in every database. */
const ofOne = new Map([
  ['read', reads],
  ['readWrite', `${reads} ${shapes} insert update delete`],
  ['dbAdmin', `${shapes} dropDatabase`],
  ['userAdmin', accounts],
  ['dbOwner', `${reads} ${shapes} ${accounts} insert update delete dropDatabase`],
]);

/** The commands allowed by each role that exists only in `admin`. These roles apply to all databases. */
const ofAll = new Map([
  ...[...ofOne].slice(0, -1).map(([role, commands]) => [`${role}AnyDatabase`, commands] as const),
  ['clusterMonitor', watches],
  ['clusterManager', manages],
  ['clusterAdmin', `${watches} ${manages} dropDatabase`],
  ['backup', `${reads} serverStatus`],
  // The `restore` role includes `find`, because the simulated mongorestore reads a collection before it writes.
  ['restore', `${shapes} ${accounts} insert find`],
  ['root', `${ofOne.get('dbOwner')} ${watches} ${manages}`],
]);

const has = (commands: string | undefined, name: string): boolean => ` ${commands} `.includes(` ${name} `);

/** Normalizes roles to the form `{ role, db }`. */
export const rolesOf = (given: unknown, db: string): Role[] =>
  [given ?? []].flat().map((one) => (typeof one === 'string' ? { role: one, db } : (one as Role)));

/** Validates and normalizes the roles that a command grants. Throws for a role that doesn't exist in its database. */
export function checkedRoles(given: unknown, database: string): Role[] {
  if (!Array.isArray(given)) throw new Refusal('Missing required property: "roles"', 2, 'BadValue');
  const roles = rolesOf(given, database);
  const wrong = roles.find(({ role, db }) => ofAll.has(role) && db !== 'admin');
  if (wrong) throw new Refusal(`Could not find role: ${wrong.role}@${wrong.db}`, 31, 'RoleNotFound');
  return roles;
}

/** Returns true if a user may run a command in a database. Unknown roles and unlisted commands are always allowed. */
export const mayRun = (user: { readonly roles: unknown; readonly db: string }, name: string, database: string) =>
  !has(ofAll.get('root'), name) ||
  rolesOf(user.roles, user.db).some(({ role, db }) =>
    ofOne.has(role) ? db === database && has(ofOne.get(role), name) : !ofAll.has(role) || has(ofAll.get(role), name),
  );

/** Returns true if a local client may run a command without logging in while the server has no users. */
export const mayRunWithoutUsers = (name: string, database: string): boolean =>
  database === 'admin' && has('createUser listDatabases replSetGetStatus replSetInitiate replSetReconfig', name);
