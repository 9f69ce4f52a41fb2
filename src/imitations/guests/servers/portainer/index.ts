import type { Guest, HttpReply, Server } from '../../../../simulation/daemon/guest';
import { json, unknownReply } from '../../../../simulation/daemon/guests/http';
import { askedPath } from '../../../../simulation/daemon/guests/site';
import { second } from '../../../../simulation/runtime';
import { sha256 } from '../../../../simulation/swarm/ca/sha256';
import type { HttpRequest, Process } from '../../../../simulation/unix';
import { base64 } from '../../../../simulation/unix';
import { optionValue } from '../../../../simulation/unix/option-value';
import { isLoggedIn } from '../../../../simulation/unix/programs/accounts/passwords';

/** The file that stores the hash of the first administrator's login. */
const file = '/data/admin.sum';

const refusal = (status: number, message: string): HttpReply => json(status, { message, details: message });

/** Extracts the user name and password from a JSON body. Keys are case-insensitive, as in Go. */
function accountIn(body: string): readonly [name: string, password: string] | undefined {
  try {
    const { username, password } = Object.fromEntries(
      Object.entries(JSON.parse(body)).map(([key, value]) => [key.toLowerCase(), value]),
    );
    return typeof username === 'string' && typeof password === 'string' && username && password
      ? [username.toLowerCase(), password]
      : undefined;
  } catch {
    return undefined;
  }
}

/**
 * Imitates the API with which setup scripts create Portainer's first administrator and log in. The image's definition
 * supplies the other pages.
 */
class Portainer implements Server {
  constructor(private readonly process: Process) {}

  answer(_port: number, request: HttpRequest): HttpReply {
    const { argv, fs, sim } = this.process;
    const hash = optionValue(argv, '--admin-password');
    const secret = fs.read(optionValue(argv, '--admin-password-file') ?? '/')?.replace(/\n$/, '');
    const sum = fs.read(file) ?? (secret && sha256(`admin:${secret}`));
    const route = `${request.method} ${askedPath(request)}`;
    if (route === 'GET /api/users/admin/check')
      return sum || hash
        ? { status: 204, body: '' }
        : refusal(404, 'No administrator account found inside the database');
    if (!/^POST \/api\/(?:auth|users\/admin\/init)$/.test(route)) return unknownReply;
    const account = accountIn(request.body);
    if (!account) return refusal(400, 'Invalid request payload');
    const [username, login] = [account[0], account.join(':')];
    if (route.endsWith('init')) {
      if (sum || hash) return refusal(409, 'Unable to create administrator user');
      fs.write(file, sha256(login));
      return json(200, { Id: 1, Username: username, Role: 1 });
    }
    if (sum ? sum !== sha256(login) : !isLoggedIn([`admin:${hash ?? '!'}`], `Basic ${base64(login)}`))
      return refusal(422, 'Invalid credentials');
    const claims = { id: 1, username, role: 1, exp: Math.floor(sim.now / second) + 8 * 3_600 };
    const parts = [{ alg: 'HS256', typ: 'JWT' }, claims].map((part) =>
      base64(JSON.stringify(part)).replaceAll('=', ''),
    );
    return json(200, { jwt: [...parts, sha256(parts.join()).slice(0, 43)].join('.') });
  }
}

export const portainer: Guest = { servers: { portainer: { open: ({ process }) => new Portainer(process) } } };
