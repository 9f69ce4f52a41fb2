import { Failure } from './failure';

export type Section = ReadonlyMap<string, string>;
/** A parsed openssl configuration, by section. Settings before the first section are in `default`. */
export type Configuration = ReadonlyMap<string, Section>;

/** The part of a machine's default openssl.cnf that the simulated commands read. */
export const usualSettings = `[req]
distinguished_name = req_distinguished_name
attributes = req_attributes
x509_extensions = v3_ca
default_keyfile = privkey.pem
[req_distinguished_name]
countryName = Country Name (2 letter code)
countryName_default = AU
stateOrProvinceName = State or Province Name (full name)
stateOrProvinceName_default = Some-State
localityName = Locality Name (eg, city)
0.organizationName = Organization Name (eg, company)
0.organizationName_default = Internet Widgits Pty Ltd
organizationalUnitName = Organizational Unit Name (eg, section)
commonName = Common Name (e.g. server FQDN or YOUR name)
emailAddress = Email Address
[req_attributes]
challengePassword = A challenge password
unstructuredName = An optional company name
[usr_cert]
basicConstraints = CA:FALSE
subjectKeyIdentifier = hash
authorityKeyIdentifier = keyid,issuer
[v3_req]
basicConstraints = CA:FALSE
keyUsage = nonRepudiation, digitalSignature, keyEncipherment
[v3_ca]
subjectKeyIdentifier = hash
authorityKeyIdentifier = keyid:always,issuer
basicConstraints = critical,CA:true
`;

/**
 * Matches a quoted string, an escaped character, a comment or a variable: `$name`, `${section::name}`, `$(ENV::NAME)`.
 */
const special = /"([^"]*)"?|'([^']*)'?|\\(.)|\s*#.*|\$(?:[{(](?:(\w+)::)?(\w+)[})]|(?:(\w+)::)?(\w+))/g;

/** Parses an openssl configuration file. `where` returns the error message for an invalid line. */
export function readConfiguration(
  text: string,
  env: Readonly<Record<string, string>>,
  where: (line: number) => string,
): Configuration {
  let section = new Map<string, string>();
  const sections = new Map([['default', section]]);
  let begun = '';
  for (const [at, part] of text.split(/\r?\n/).entries()) {
    const line = (begun + part).trim();
    begun = line.endsWith('\\') ? begun + part.slice(0, -1) : '';
    if (begun || /^(#|\.include|\.pragma|$)/.test(line)) continue;
    const title = /^\[\s*(.*?)\s*\]/.exec(line)?.[1];
    if (title !== undefined) {
      section = sections.get(title) ?? new Map();
      sections.set(title, section);
      continue;
    }
    const [, name, written = ''] = /^([^\s=]+)\s*=\s*(.*)$/.exec(line) ?? [];
    if (name === undefined) throw new Failure(where(at + 1));
    const value = written.replace(special, (_, double, single, escaped, ...names: (string | undefined)[]) => {
      const [from, variable] = [names[0] ?? names[2], names[1] ?? names[3]];
      if (variable === undefined) return double ?? single ?? escaped ?? '';
      const own = from === 'ENV' ? env[variable] : (from ? sections.get(from) : section)?.get(variable);
      const found = own ?? sections.get('default')!.get(variable);
      if (found === undefined) throw new Failure(`${where(at + 1)}\nvariable has no value: ${variable}`);
      return found;
    });
    // If a setting is repeated, the last occurrence determines its value and its position.
    section.delete(name);
    section.set(name, value);
  }
  return sections;
}
