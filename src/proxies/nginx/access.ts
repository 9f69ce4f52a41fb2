// The rules by which nginx refuses a request.

import type { HttpReply } from '../../simulation/daemon/guest';
import type { ProxyVisit } from '../../simulation/daemon/proxy-routes';
import { cidrsOverlap } from '../../simulation/network/ipam';
import type { Micros } from '../../simulation/runtime';
import { second } from '../../simulation/runtime';
import type { Process } from '../../simulation/unix';
import { delayAnswer } from '../../simulation/unix/answer-time';
import { normalizePath } from '../../simulation/unix/files/file-system';
import { isLoggedIn } from '../../simulation/unix/programs/accounts/passwords';
import { namedArgument, nginxDirectivesNamed } from './conf';
import { logError } from './log';
import type { Question, Scope } from './request';
import { directiveArguments, expandNginxVariables, inheritedDirectives } from './request';
import { nginxStatusPage } from './response';

const addressRules = (scope: Scope) =>
  scope
    .map((block) => block.filter(({ name }) => name === 'allow' || name === 'deny'))
    .find(({ length }) => length > 0) ?? [];

/** Refuses requests that are too large or too frequent, and clients that aren't authorized. */
export class Access {
  /** The number of requests above the rate and the time of the last count, for each `limit_req` zone and key. */
  readonly #buckets = new Map<string, { readonly excess: number; readonly at: Micros }>();

  constructor(private readonly process: Process) {}

  /** Returns the error response if a request is refused. `ask` runs the subrequest for `auth_request`. */
  refusal(question: Question, own: Scope, ask: (path: string) => HttpReply): HttpReply | undefined {
    const { method } = question.request;
    const [{ args = [method], block = [] } = {}] = nginxDirectivesNamed(own[0], 'limit_except');
    const isFree = args.includes(method) || (method === 'HEAD' && args.includes('GET'));
    const scope = isFree ? own : [block, ...own];
    if (question.visit) this.#noteGuards(question.visit, scope);
    // A trial request passes the guards, but a proxy's health check doesn't.
    if (question.visit && !question.request.isProbe) {
      const [path = 'off'] = directiveArguments(scope, 'auth_request') ?? [];
      if (path !== 'off') ask(path);
      return undefined;
    }

    const early = this.#ofSize(question, scope) ?? this.#ofRate(question, scope);
    if (early) return early;
    const byAddress = this.#ofAddress(question, scope);
    const isEnough =
      directiveArguments(scope, 'satisfy')?.[0] === 'any' && directiveArguments(scope, 'auth_basic') !== undefined;
    if (byAddress === 'allow' && isEnough) return undefined;
    if (byAddress === 'deny' && !isEnough) return this.#refuse(question, 403, 'access forbidden by rule');
    const refusal = this.#ofPassword(question, scope);
    const [path = 'off'] = directiveArguments(scope, 'auth_request') ?? [];
    if (refusal || path === 'off') return refusal;
    const { status } = ask(path);
    if (status === 401 || status === 403) return nginxStatusPage(status);
    return status < 300 ? undefined : this.#refuse(question, 500, `auth request unexpected status: ${status}`);
  }

  #noteGuards({ guards, unknown }: ProxyVisit, scope: Scope): void {
    const isOn = (name: string) => (directiveArguments(scope, name)?.[0] ?? 'off') !== 'off';
    const [file = ''] = directiveArguments(scope, 'auth_basic_user_file') ?? [];
    if (isOn('auth_basic') || isOn('auth_request')) guards.add('login');
    if (isOn('auth_basic') && !this.process.fs.exists(normalizePath(file, '/etc/nginx')))
      unknown.add('auth_basic_user_file');

    // If the first rule denies all, no client is permitted.
    const [first] = addressRules(scope);
    if (first && first.args[0] !== 'all') guards.add('allow list');
    else if (first?.name === 'deny') unknown.add('deny');
  }

  #refuse(question: Question, status: number, why: string): HttpReply {
    logError(this.process, question, why);
    return nginxStatusPage(status);
  }

  #ofSize(question: Question, scope: Scope): HttpReply | undefined {
    const { length } = question.request.body;
    const [, most, unit = ''] =
      /^(\d+)([kmg])?/.exec(directiveArguments(scope, 'client_max_body_size')?.[0]?.toLowerCase() ?? '1m') ?? [];
    if (!(Number(most) > 0 && length > Number(most) * 1_024 ** ' kmg'.indexOf(unit || ' '))) return undefined;
    return this.#refuse(question, 413, `client intended to send too large body: ${length} bytes`);
  }

  /** Applies `limit_req`. A request counts only once, even if it is redirected internally to other locations. */
  #ofRate(question: Question, scope: Scope): HttpReply | undefined {
    const limits =
      question.request.isProbe || question.variables.has('limit_req_status')
        ? []
        : inheritedDirectives(scope, 'limit_req');
    for (const { args } of limits) {
      const zone = namedArgument(args, 'zone');
      const [key = '', ...about] =
        nginxDirectivesNamed(question.http, 'limit_req_zone').find(
          (one) => namedArgument(one.args, 'zone').split(':')[0] === zone,
        )?.args ?? [];
      const client = expandNginxVariables(key, question, this.process);
      const rate =
        Number.parseInt(namedArgument(about, 'rate'), 10) / (namedArgument(about, 'rate').endsWith('m') ? 60 : 1);
      if (client === '' || !(rate > 0)) continue;
      const { now } = this.process.sim;
      const before = this.#buckets.get(`${zone} ${client}`);
      const excess = before ? Math.max(0, before.excess - (rate * (now - before.at)) / second + 1) : 0;
      const isOver = excess > Number(namedArgument(args, 'burst'));
      question.variables.set('limit_req_status', isOver ? 'REJECTED' : 'PASSED');
      if (isOver) {
        const status = Number(directiveArguments(scope, 'limit_req_status')?.[0] ?? 503);
        return this.#refuse(question, status, `limiting requests, excess: ${excess.toFixed(3)} by zone "${zone}"`);
      }
      this.#buckets.set(`${zone} ${client}`, { excess, at: now });
      if (!args.includes('nodelay')) delayAnswer(((excess - Number(namedArgument(args, 'delay'))) / rate) * 1_000);
    }
    return undefined;
  }

  /** Returns `allow` or `deny`, from the first rule that matches the client's address. */
  #ofAddress({ request: { client = '127.0.0.1' } }: Question, scope: Scope): string | undefined {
    return addressRules(scope).find(({ args: [who = ''] }) =>
      /^[\d.]+\/\d+$/.test(who) ? cidrsOverlap(who, `${client}/32`) : who === 'all' || who === client,
    )?.name;
  }

  #ofPassword({ request }: Question, scope: Scope): HttpReply | undefined {
    const realm = directiveArguments(scope, 'auth_basic')?.[0];
    const file = directiveArguments(scope, 'auth_basic_user_file')?.[0];
    if (realm === undefined || realm === 'off' || file === undefined) return undefined;
    const { authorization } = request.headers;
    const users = this.process.fs.read(file.startsWith('/') ? file : `/etc/nginx/${file}`);
    if (authorization && users === undefined) return nginxStatusPage(403);
    if (isLoggedIn(users?.split('\n') ?? [], authorization)) return undefined;
    const challenge = { 'content-type': 'text/html', 'www-authenticate': `Basic realm="${realm}"` };
    return { ...nginxStatusPage(401), headers: challenge, spellings: ['WWW-Authenticate'] };
  }
}
