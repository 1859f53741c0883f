/** `quiz`: writes exam questions with computed keys, for paper or for a course site. */
import { randomInt } from 'node:crypto';
import { type Arguments, wholeNumber } from '../../../../cli/arguments.ts';
import { badInput, type Cli, exit, formatWriteError } from '../../../../cli/cli.ts';
import { accept, type Checked, formatList, refuse, show } from '../../../../core/scenario/problem.ts';
import { formatCount } from '../../../../core/text/names.ts';
import { QUESTION_KINDS, type QuizRequest } from '../../../practice/model/quiz.ts';
import { drawQuiz } from '../../../practice/service/quiz.ts';
import {
  DEFAULT_COUNT,
  DRAWN_SEEDS,
  keyFileName,
  MAX_TITLE_LENGTH,
  publicAddress,
  QUIZ_FORMATS,
  type QuizFormat,
  quizFileName,
} from '../model/formats.ts';
import { buildSheet } from '../model/sheet.ts';

const FORMAT_IDS = formatList(QUIZ_FORMATS.map(({ id }) => id));

export async function writeQuiz(cli: Cli, given: Arguments): Promise<number> {
  const settings = parseSettings(given);
  if (!settings.ok) return badInput(cli, settings.problem);
  const { format, title, page, ...request } = settings.value;
  const drawn = await drawQuiz(request, (count) =>
    cli.showStatus?.(() => `Generated ${count} of ${formatCount(request.count, 'question')}.`),
  );
  if (!drawn.ok) return badInput(cli, drawn.problem);
  const { seed, questions, shortfall } = drawn.value;
  const address = page && publicAddress(page);
  const sheet = buildSheet(drawn.value, address, title);
  const name = quizFileName(drawn.value, sheet, format);
  const out = given.value('--out') ?? name;
  const written = cli.writeText(out, format.write(sheet));
  if (!written.ok) return badInput(cli, formatWriteError(written.problem, out));
  cli.out(`wrote ${out}: ${formatCount(questions.length, 'question')}, seed ${seed}\n`);
  if (format.writeKey) {
    // Nothing can be written beside a device such as /dev/stdout.
    const keyFile = keyFileName(out.startsWith('/dev/') ? name : out);
    const key = cli.writeText(keyFile, format.writeKey(sheet));
    if (!key.ok) return badInput(cli, formatWriteError(key.problem, keyFile));
    cli.out(`wrote ${keyFile}: the answer key\n`);
  }
  if (address === null)
    cli.err(
      'The feedback has no links to runs. To get them, give the public address of your page as --page.\n',
    );
  if (shortfall === undefined) return exit.asExpected;
  cli.err(`${shortfall}\n`);
  return exit.notAsExpected;
}

interface Settings extends QuizRequest {
  readonly format: QuizFormat;
  readonly title: string;
  readonly page: URL | null;
}

function parseSettings(given: Arguments): Checked<Settings> {
  const [count, seed] = [wholeNumber(given, '--count'), wholeNumber(given, '--seed')];
  if (!count.ok) return count;
  if (!seed.ok) return seed;
  const name = given.value('--format') ?? 'html';
  const format = QUIZ_FORMATS.find(({ id }) => id === name);
  if (format === undefined) return refuse(`expected one of ${FORMAT_IDS}, found ${show(name)}, at --format`);
  const wanted = given.value('--kind');
  const kind = QUESTION_KINDS.find((known) => known === wanted);
  if (typeof wanted === 'string' && kind === undefined)
    return refuse(`expected one of ${formatList(QUESTION_KINDS)}, found ${show(wanted)}, at --kind`);
  const title = given.value('--title') ?? '';
  if (title.length > MAX_TITLE_LENGTH)
    return refuse(`expected at most ${MAX_TITLE_LENGTH} characters, found ${title.length}, at --title`);
  const page = given.value('--page') ?? null;
  if (page !== null && (!/^https?:\/\//i.test(page) || !URL.canParse(page)))
    return refuse(`expected an address that begins with https:// or http://, found ${show(page)}, at --page`);
  return accept({
    protocol: given.value('--protocol') ?? '',
    count: count.value ?? DEFAULT_COUNT,
    seed: seed.value ?? randomInt(DRAWN_SEEDS),
    kind,
    format,
    title,
    page: page === null ? null : new URL(page),
  });
}
