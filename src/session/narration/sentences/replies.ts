/** Tells what a client makes of its replies. Each story is a headline and its reason, or empty if untrue. */
import { weightOf } from '../../../core/kernel/members.ts';
import { numberWord } from '../../../core/text/names.ts';
import { describeShortage, describeWithholding } from '../../../core/text/replies.ts';
import type { ClientFrame, Frame, ReplyTally, ShownReply } from '../../frames/frame.ts';
import type { Fact, Narration } from '../../frames/narration.ts';
import { isFooled, nameClient } from '../../frames/text/clients.ts';
import { NONSENSE } from '../../frames/text/explain.ts';
import { about, groupName } from '../text/replicas.ts';

interface Story {
  readonly client: ClientFrame;
  readonly name: string;
  readonly tally: ReplyTally;
}

/** The one with the newest reply comes first. */
function listStories(frame: Frame): readonly Story[] {
  const stories = frame.clients.flatMap((client) => {
    const name = nameClient(client, frame) ?? 'The client';
    return (client.tallies ?? []).map((tally) => ({ client, name, tally }));
  });
  return stories.sort((a, b) => lastArrival(b) - lastArrival(a));
}

function lastArrival({ tally }: Story): number {
  return tally.replies.at(-1)?.event ?? -1;
}

function findStory({ who, timestamp, event }: Fact, frame: Frame): Story | undefined {
  return listStories(frame).find(
    ({ client, tally }) =>
      client.id === who[0] &&
      (tally.timestamp === timestamp || tally.replies.some((reply) => reply.event === event)),
  );
}

/** The request that the caption is about, or else the last one that got a reply since `start`. */
export function chooseRequest(told: readonly Fact[], frame: Frame, start: number): Narration['request'] {
  const [fact] = told.filter(({ kind }) => kind === 'replies' || kind === 'answer');
  const recent = listStories(frame).filter((story) => lastArrival(story) >= start);
  const story = (fact && findStory(fact, frame)) ?? recent.find(({ tally }) => isFooled(tally)) ?? recent[0];
  return story && { client: story.client.id, timestamp: story.tally.timestamp };
}

/** @param fact of the kind `replies` or `answer` */
export function replyWords(fact: Fact, frame: Frame): readonly string[] {
  const story = findStory(fact, frame);
  if (story === undefined) return [];
  if (fact.code === 'shortage') return tellShortage(story);
  return isFooled(story.tally) ? tellFooled(story, frame) : tellDissent(story);
}

/** The story of the client that has most recently accepted a wrong result. */
export function fooledWords(frame: Frame): readonly string[] {
  const story = listStories(frame).find(({ tally }) => isFooled(tally));
  return story === undefined ? [] : tellFooled(story, frame);
}

function tellShortage({ client: { request }, name, tally: { missing } }: Story): readonly string[] {
  if (missing === undefined || request === null) return [];
  const { withheld, lost } = missing;
  const reasons = [
    withheld.length > 0 && describeWithholding(withheld, groupName(withheld)),
    lost.length > 0 && about(lost, 'The {reply|replies} from {who} {was|were} lost.'),
  ];
  const has = weightOf(request, request.equal);
  const headline = describeShortage(name, has, request.threshold, request.weights !== undefined);
  return [headline, reasons.filter(Boolean).join(' ')];
}

function tellFooled({ client, name, tally }: Story, { faulty }: Frame): readonly string[] {
  const believed = withStanding(tally, 'counts');
  const senders = listSenders(believed);
  const says = believed[0]?.says;
  const isClear = tally.truth !== undefined && tally.truth !== says && says !== NONSENSE;
  const wrong = isClear ? `“${says}” instead of “${tally.truth}”` : 'a wrong result';
  const isUsual = faulty.protocol !== undefined && faulty.limit > 0 && client.request?.threshold === 1;
  const where = isUsual ? `under ${faulty.protocol}` : 'here';
  const reason =
    senders.length === 1 && client.request?.weights === undefined
      ? `It reports ${wrong}, and ${where} a client believes a single reply.`
      : about(
          senders,
          `{It reports|They agree on} ${wrong}, and a client believes ${enough(client, tally)}.`,
        );
  return [`${name} is fooled by ${groupName(senders)}.`, reason];
}

function tellDissent({ client, name, tally }: Story): readonly string[] {
  const believed = withStanding(tally, 'counts');
  const losers = withStanding(tally, 'differs');
  if (losers.length === 0) return [];
  const senders = listSenders(losers);
  const first = about(listSenders(believed), 'The {reply|replies} from {who} came first');
  // After a fork, each of two results follows from some replica's log.
  if (!losers.every(({ isWrong }) => isWrong))
    return [
      `${name} gets a different answer from ${groupName(senders)}.`,
      `${first}, so the later answer is not believed.`,
    ];
  const headline = `${name} is not fooled by ${groupName(senders)}.`;
  const { request } = client;
  const weigh = (version: number): number =>
    weightOf(request ?? {}, listSenders(losers.filter((reply) => reply.version === version)));
  const needed = request?.weights ? request.threshold : believed.length;
  if (losers.some(({ version }) => weigh(version) >= needed))
    return [headline, `${first}, but that was luck: a client believes ${enough(client, tally)}.`];
  const few =
    senders.length === 1 ? `${groupName(senders)} is alone with its answer` : 'no wrong answer has that many';
  return [headline, `A client waits for ${enough(client, tally)}, and ${few}.`];
}

/** "two equal replies" */
function enough({ request }: ClientFrame, tally: ReplyTally): string {
  if (request?.weights !== undefined) return `equal replies worth ${request.threshold} votes`;
  const { length } = withStanding(tally, 'counts');
  return length === 1 ? 'a single reply' : `${numberWord(length).toLowerCase()} equal replies`;
}

function withStanding({ replies }: ReplyTally, standing: ShownReply['standing']): readonly ShownReply[] {
  return replies.filter((reply) => reply.standing === standing);
}

function listSenders(replies: readonly ShownReply[]): readonly number[] {
  return replies.map(({ from }) => from);
}
