import type { HttpReply } from '../../simulation/daemon/guest';

/** A row of HAProxy's statistics: a server, or a proxy's `FRONTEND` or `BACKEND` total. */
export interface Row {
  readonly proxy: string;
  readonly name: string;
  readonly status: string;
  readonly requests: number;
  readonly weight?: number;
}

const columns =
  'pxname,svname,qcur,qmax,scur,smax,slim,stot,bin,bout,dreq,dresp,ereq,econ,eresp,wretr,wredis,status,weight,';
const title = 'Statistics Report for HAProxy';

/** Renders HAProxy's statistics page. With `;csv` in the path, returns the first 19 columns of the real CSV. */
export function statistics(path: string, rows: readonly Row[]): HttpReply {
  const reply = (type: string, body: string) => ({ status: 200, headers: { 'content-type': type }, body });
  if (path.includes(';csv')) {
    const lines = rows.map(
      ({ proxy, name, requests, status, weight = '' }) =>
        `${proxy},${name},,,0,,,${requests},,,,,,,,,,${status},${weight},\n`,
    );
    return reply('text/plain', `# ${columns}\n${lines.join('')}`);
  }
  const line = ({ proxy, name, requests, status }: Row) =>
    `<tr><td><a name="${proxy}/${name}"></a>${name}</td><td>${requests}</td><td>${status}</td></tr>\n`;
  const tables = [...new Set(rows.map(({ proxy }) => proxy))].map((name) => {
    const own = rows.filter(({ proxy }) => proxy === name);
    return `<h3>${name}</h3>\n<table>\n${own.map(line).join('')}</table>\n`;
  });
  const head = `<html><head><title>${title}</title></head><body><h1>HAProxy</h1><h2>${title} pid 8</h2>`;
  return reply('text/html', `${head}\n${tables.join('')}</body></html>\n`);
}

const states = { frontend: ['DOWN', 'UP'], backend: ['DOWN', 'UP'], server: ['DOWN', 'UP', 'MAINT', 'DRAIN', 'NOLB'] };

/** Renders the Prometheus metrics page. It has only the states and session counts. */
export function metrics(rows: readonly Row[]): HttpReply {
  const parts = Object.entries(states).map(([kind, known]) => {
    const own = rows.filter(({ name }) => (/^(?:FRONT|BACK)END$/.test(name) ? name.toLowerCase() : 'server') === kind);
    const labels = ({ proxy, name }: Row) => `proxy="${proxy}"${kind === 'server' ? `,server="${name}"` : ''}`;
    const stateOf = ({ status }: Row) => known.find((state) => status.startsWith(state)) ?? 'UP';
    const series = (name: string, type: string, lines: readonly string[]) =>
      lines.length > 0 ? `# TYPE ${name} ${type}\n${lines.map((line) => `${name}${line}\n`).join('')}` : '';
    const counts = own.map((row) => `{${labels(row)}} ${row.requests}`);
    const flags = own.flatMap((row) =>
      known.map((state) => `{${labels(row)},state="${state}"} ${Number(state === stateOf(row))}`),
    );
    return (
      series(`haproxy_${kind}_sessions_total`, 'counter', counts) + series(`haproxy_${kind}_status`, 'gauge', flags)
    );
  });
  return { status: 200, headers: { 'content-type': 'text/plain; version=0.0.4' }, body: parts.join('') };
}
