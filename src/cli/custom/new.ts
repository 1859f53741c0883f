/** `new NAME`: writes a protocol to start from, a small one or the copy of a built-in one. */

import { existsSync, readFileSync } from 'node:fs';
import { basename, join, posix } from 'node:path';
import { idProblem, kitName } from '../../assembly/custom/manifest.ts';
import { packs } from '../../assembly/protocols.ts';
import { invariant } from '../../core/kernel/assert.ts';
import { offerIds } from '../../core/scenario/ids.ts';
import { show } from '../../core/scenario/problem.ts';
import type { Arguments } from '../arguments.ts';
import { badInput, type Cli, exit, formatWriteError } from '../cli.ts';
import { writeCopyReadme } from './kit-rules.ts';
import { quoteArgument } from './with-file.ts';

const smallTemplate = `// All obey the leader. To see how that breaks: quorumscope try my-protocol.ts
import { protocol } from '${kitName}';

protocol({
  id: 'my-protocol',
  messages: { PROPOSE: { value: 'value' } },
  start(me) {
    if (me.id === me.leader) me.broadcast('PROPOSE', { value: me.input });
  },
  on: {
    PROPOSE(me, { from, value }) {
      if (from === me.leader) me.decide(value);
    },
  },
});
`;

export async function writeProtocol(cli: Cli, given: Arguments): Promise<number> {
  invariant(cli.custom !== undefined, 'expected a program that has the template');
  const name = given.positionals[0]?.replace(/\.ts$/, '') ?? '';
  const id = basename(name).toLowerCase().replace(/[ _]/g, '-');
  const problem = idProblem(id);
  if (problem !== null) return badInput(cli, `${problem}, at NAME`);
  if (given.has('--small') && given.has('--from'))
    return badInput(cli, 'expected --small or --from, found both, at --from');
  const template = given.has('--small') ? smallTemplate : readFileSync(cli.custom.template, 'utf8');
  const from = given.value('--from');
  const pack = packs.find(({ definition }) => definition.id === from);
  if (given.has('--from') && pack === undefined) {
    const ids = offerIds(
      packs.map(({ definition }) => definition.id),
      from,
    );
    return badInput(cli, `expected a protocol (${ids}), found ${show(from)}, at --from`);
  }
  const [target, kind] = pack ? [name, 'folder'] : [`${name}.ts`, 'file'];
  if (existsSync(target)) return badInput(cli, `expected a new ${kind}, found one that exists, at ${target}`);
  const next = `${cli.program} try ${quoteArgument(pack ? join(name, 'index.ts') : target)}`;
  const files = pack
    ? [...copyProtocolFiles(pack, id, cli.custom.protocols)].map(
        ([path, text]) => [join(name, path), text] as const,
      )
    : [[target, fromTemplate(template, id, next)] as const];
  for (const [path, text] of files) {
    const written = cli.writeText(path, text);
    if (!written.ok) return badInput(cli, formatWriteError(written.problem, path));
  }
  const readme = pack ? ` ${join(name, 'README.md')} says which of its rules live in the kit.\n` : ' ';
  cli.out(`Wrote ${target}.${readme}To watch it and attack it:\n${next}\n`);
  return exit.asExpected;
}

function fromTemplate(template: string, id: string, next: string): string {
  return template.replace("'my-protocol'", `'${id}'`).replace('quorumscope try my-protocol.ts', () => next);
}

/**
 * A copy of a built-in protocol under another name: its real code, its scenarios as files, and a README.
 * Returns the texts by path, `index.ts` first.
 * @param protocols the folder that holds a folder for each built-in protocol
 */
export function copyProtocolFiles(
  pack: (typeof packs)[number],
  id: string,
  protocols: string,
): ReadonlyMap<string, string> {
  const { definition, scenarios } = pack;
  // The id is a string of its own, or it begins the name of a rule or a verdict: 'raft/accept'.
  const oldId = new RegExp(`(?<=['"\`])${definition.id}(?=['"\`/])`, 'g');
  const files = new Map<string, string>();
  const paths = new Set(['index.ts']);
  for (const path of paths) {
    const text = readFileSync(join(protocols, definition.id, path), 'utf8')
      .replace(/'(\.\.\/)+kit\/index\.ts'/g, `'${kitName}'`)
      .replace(`title: '${definition.title}'`, `title: '${id}'`);
    files.set(path, text.replace(oldId, id));
    for (const [imported] of text.matchAll(/(?<= from ')\.[^']+/g))
      paths.add(posix.join(posix.dirname(path), imported));
  }
  for (const scenario of scenarios)
    files.set(`scenarios/${scenario.id}.json`, `${JSON.stringify(scenario, null, 2).replace(oldId, id)}\n`);
  files.set('README.md', writeCopyReadme(definition, id));
  return files;
}
