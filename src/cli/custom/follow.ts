/** Serves the page with a protocol file, and attacks it whenever one of its files is saved. */
import { statSync } from 'node:fs';
import { basename } from 'node:path';
import { scriptName } from '../../assembly/custom/watch.ts';
import { invariant } from '../../core/kernel/assert.ts';
import { digestValue } from '../../core/kernel/crypto/hash.ts';
import { attackWords } from '../../explore/attack/text/attack.ts';
import { CUSTOM_ANSWER, type CustomNews } from '../../explore/custom/text/news.ts';
import { customWords } from '../../explore/custom/text/words.ts';
import { badInput, type Cli, type ServeOptions } from '../cli.ts';
import { compileTask } from './load.ts';
import { describeTrialRuns, formatTrialReport } from './report.ts';
import type { Trial } from './trial.ts';
import { startTrial, type TrialTask } from './trial-process.ts';

/** A folder of its own keeps these files apart from those that the browser has kept of the plain page. */
const base = '/try/';

/** The last version of the file that loaded. */
interface Version {
  readonly code: string;
  readonly id: string;
}

interface WatchOptions extends Pick<ServeOptions, 'port' | 'isOpened'> {
  onTrial(trial: Trial): void;
}

type Status = Omit<CustomNews, 'version' | 'home'>;

const attacking: Status = { tone: 'info', text: customWords.attacking };
/** Polling also notices editors that replace the file. */
const pollMs = 200;

export async function watchProtocolFiles(
  cli: Cli,
  task: TrialTask,
  first: Version,
  { onTrial, ...site }: WatchOptions,
): Promise<void> {
  invariant(cli.custom !== undefined, 'expected a program that has the page');
  const { file } = task;
  let { code, id } = first;
  let status = attacking;
  let stop = () => {};
  let saves = 0;
  const home = () => `#/${id}/${id}-first`;
  const rewrite = rewriting(() => ({
    code,
    news: { ...status, text: `${basename(file)}: ${status.text}`, version: digestValue(code), home: home() },
  }));
  const address = await cli.custom.show({ ...site, base, rewrite, hash: home() });

  function complain(problem: string, text = customWords.notLoaded(problem)): void {
    status = { tone: 'problem', text };
    badInput(cli, problem);
  }

  /** Each file that the protocol has asked for is watched, also one that is still missing. */
  const watched = new Set<string>();
  const readText: Cli['readText'] = (path, maxBytes) => {
    if (!watched.has(path)) pollFile(path, onSave);
    watched.add(path);
    return cli.readText(path, maxBytes);
  };

  async function onSave(): Promise<void> {
    const save = ++saves;
    const compiled = await compileTask({ readText }, task);
    if (save !== saves) return;
    stop();
    cli.out('\n');
    if (!compiled.ok) return complain(compiled.problem);
    const running = startTrial(cli, task, compiled.value.code);
    stop = running.stop;
    const question = await running.question;
    if (!question.ok) return complain(question.problem);
    [code, id, status] = [compiled.value.code, question.value.protocol, attacking];
    cli.out(`${file}: ${status.text}\n`);
    const result = await running.result;
    if (!result.ok) return complain(result.problem, result.problem);
    status = trialStatus(result.value);
    cli.out(formatTrialReport(result.value, address));
    onTrial(result.value);
  }

  await onSave();
}

/** Node's `watchFile` takes its first look only later, so it would miss a save right after our reading. */
function pollFile(path: string, onChange: () => void): void {
  let known = readFileVersion(path);
  setInterval(() => {
    const before = known;
    known = readFileVersion(path);
    if (known !== before) onChange();
  }, pollMs);
}

/** It includes the size, because two saves may fall into one tick of the clock. Null without a file. */
function readFileVersion(path: string): string | null {
  try {
    const { ctimeMs, size } = statSync(path);
    return `${ctimeMs} ${size}`;
  } catch {
    return null;
  }
}

function trialStatus(trial: Trial): Status {
  const { attack, covered } = trial;
  if (attack === null) {
    const offer = { text: customWords.toCovered, hash: CUSTOM_ANSWER };
    const nothing = covered && { covered, searched: describeTrialRuns(trial) };
    return { tone: 'info', text: customWords.nothing(covered), ...(nothing && { offer, nothing }) };
  }
  const offer = { text: attackWords.atViolation, hash: CUSTOM_ANSWER };
  const { told, fatal, event, session } = attack;
  return {
    tone: 'problem',
    text: customWords.violated(attack),
    offer,
    attack: { told, fatal, event, session },
  };
}

/**
 * What `try` changes in the built page while it serves it. Each worker first imports the protocol file, and
 * the page learns where to ask for news. The built page itself has no way to load a protocol.
 */
function rewriting(now: () => { readonly code: string; readonly news: CustomNews }): ServeOptions['rewrite'] {
  return (path, built) => {
    const { code, news } = now();
    if (path === scriptName) return `globalThis.ownProtocol = ${code};`;
    if (path === 'news.json') return JSON.stringify(news);
    if (path === 'index.html') return built().replace('<html', `<html data-own="${news.version}"`);
    return /\.worker-[\w-]+\.js$/.test(path) ? `import '${base}${scriptName}';${built()}` : null;
  };
}
