/**
 * The record of signed votes, which serves the verdicts and the evidence. It never forgets who signed what.
 * Only the messages of old slots are dropped, and only the progress of honest replicas makes a slot old.
 */
import type { Digest, ReplicaId, Slot, View } from '../../kernel/ids.ts';
import { type IntMap, lookUp, type Owner, valuesOf, withEntry } from '../../kernel/maps/int-map.ts';
import { SharedMap } from '../../kernel/maps/shared-map.ts';
import type { Vote } from '../../kernel/message.ts';
import type { SignedStatement } from '../../kernel/verdicts/evidence.ts';
import type { SentVote, SignedVotes } from '../../kernel/verdicts/signed-votes.ts';
import { limits } from '../limits.ts';

type Place = Omit<Vote, 'digest'>;

/** A value that one replica signed in one phase, view and slot. */
interface Entry {
  readonly digest: Digest;
  /** How many disks the signer had lost when the protocol's own code last cast this vote, if it ever did. */
  disk: number | null;
  /** True once the protocol's verdicts have seen it on the network. */
  isHeard: boolean;
  /** The message that an honest replica holds as evidence. */
  proof: SignedStatement | 'dropped' | null;
}

/**
 * What one replica signed in one place. Nearly all cells have one entry, so only several make a list. In an
 * old slot, a digest alone stands for an honest vote from the first disk.
 */
type Cell = Entry | readonly Entry[] | Digest | undefined;

/** The votes of one view and slot. Only the owner changes a row or its entries. */
interface Row {
  readonly owner: Owner;
  readonly view: View;
  /** By phase, and then by signer. */
  readonly cells: Cell[];
}

/** The owner of the rows whose messages are dropped. */
const archive: Owner = {};

export class VoteRecord implements SignedVotes {
  readonly heard: SharedMap<Slot, readonly SentVote[]> = new HeardVotes((slot) => this.recall(slot));
  reading: SignedVotes['reading'] = null;
  private readonly replicas: number;
  private owner: Owner = {};
  /** The phases, in order of appearance. */
  private phases: readonly string[] = [];
  private disksLost: readonly number[];
  /** By replica: the highest slot in which it has voted honestly. */
  private reached: Slot[];
  /** By slot and view. */
  private rows: IntMap<IntMap<Row>> | undefined;

  constructor(replicas: number) {
    this.replicas = replicas;
    this.disksLost = new Array<number>(replicas).fill(0);
    this.reached = this.disksLost.slice();
  }

  /**
   * Records a vote that the protocol's own code has cast. Returns the digest of an earlier vote in its place,
   * unless the signer has lost its disk since then.
   */
  addCast(vote: Vote): Digest | undefined {
    const { signer, slot, digest } = vote;
    const disk = this.disksLost[signer] ?? 0;
    if (this.find(vote)?.disk === disk) return digest;
    const before = this.entriesAt(vote).find((entry) => entry.disk === disk);
    this.edit(vote).disk = disk;
    if (slot > (this.reached[signer] ?? 0)) {
      this.reached[signer] = slot;
      this.dropMessages(slot - limits.slotsWithMessages);
    }
    return before?.digest;
  }

  /** True if the protocol's own code has cast this vote, with any of the signer's disks. */
  wasCast(vote: Vote): boolean {
    return typeof this.find(vote)?.disk === 'number';
  }

  loseDisk(replica: ReplicaId): void {
    this.disksLost = this.disksLost.map((lost, id) => (id === replica ? lost + 1 : lost));
  }

  hear(vote: SentVote): boolean {
    if (!this.isReplica(vote.signer) || this.find(vote)?.isHeard) return false;
    this.heard.set(vote.slot, (this.heard.get(vote.slot) ?? []).concat(vote));
    this.edit(vote).isHeard = true;
    return true;
  }

  /** Records that an honest replica holds this vote, whose signature is valid. */
  addProof(vote: SignedStatement & Vote): void {
    if (this.isReplica(vote.signer)) this.edit(vote).proof = vote;
  }

  /** The vote in this place that an honest replica holds. */
  findHeld(place: Place): Readonly<Entry> | undefined {
    for (const entry of this.entriesAt(place)) if (entry.proof !== null) return entry;
    return undefined;
  }

  /** The views in which anybody has voted on this slot. */
  viewsOf(slot: Slot): readonly View[] {
    return valuesOf(lookUp(this.rows, slot)).map(({ view }) => view);
  }

  /** An independent copy, which shares all that neither of the two changes. */
  fork(): VoteRecord {
    const copy = new VoteRecord(this.replicas);
    this.heard.fork(copy.heard);
    copy.reading = this.reading && { read: this.reading.read, event: null, votes: [] };
    copy.phases = this.phases;
    copy.disksLost = this.disksLost;
    copy.reached = this.reached.slice();
    copy.rows = this.rows;
    this.owner = {};
    return copy;
  }

  private isReplica(signer: number): boolean {
    return signer >= 0 && signer < this.replicas;
  }

  private entriesAt({ signer, phase, view, slot }: Place): readonly Entry[] {
    const number = this.phases.indexOf(phase);
    if (number < 0 || !this.isReplica(signer)) return [];
    return unpack(lookUp(lookUp(this.rows, slot), view)?.cells[number * this.replicas + signer]);
  }

  private find(vote: Vote): Entry | undefined {
    for (const entry of this.entriesAt(vote)) if (entry.digest === vote.digest) return entry;
    return undefined;
  }

  /** The entry of a vote, which the caller may change. It is added if it is missing. */
  private edit({ signer, phase, view, slot, digest }: Vote): Entry {
    if (!this.phases.includes(phase)) this.phases = [...this.phases, phase];
    const index = this.phases.indexOf(phase) * this.replicas + signer;
    const { cells } = this.editRow(slot, view);
    const entries = unpack(cells[index]);
    for (const entry of entries) if (entry.digest === digest) return entry;
    const entry: Entry = { digest, disk: null, isHeard: false, proof: null };
    cells[index] = entries.length === 0 ? entry : [...entries, entry];
    return entry;
  }

  private editRow(slot: Slot, view: View): Row {
    const row = lookUp(lookUp(this.rows, slot), view);
    if (row?.owner === this.owner) return row;
    const cells = row?.cells.map(copyCell) ?? new Array<Cell>(this.phases.length * this.replicas);
    return this.setRow(slot, { owner: this.owner, view, cells });
  }

  private setRow(slot: Slot, row: Row): Row {
    const views = withEntry(lookUp(this.rows, slot), row.view, row, this.owner);
    this.rows = withEntry(this.rows, slot, views, this.owner);
    return row;
  }

  /** The slots just ahead of a replica that lags behind keep their messages, because it may vote there. */
  private dropMessages(slot: Slot): void {
    if (slot < 0 || this.reached.some((own) => own <= slot && slot <= own + limits.slotsWithMessages)) return;
    this.heard.delete(slot);
    for (const { owner, view, cells } of valuesOf(lookUp(this.rows, slot)))
      if (owner !== archive) this.setRow(slot, { owner: archive, view, cells: cells.map(archiveCell) });
  }

  /** The votes that were heard in an old slot, without their messages and times. */
  private recall(slot: Slot): readonly SentVote[] | undefined {
    const votes: SentVote[] = [];
    for (const { view, cells } of valuesOf(lookUp(this.rows, slot))) {
      cells.forEach((cell, index) => {
        const signer = index % this.replicas;
        const phase = this.phases[Math.floor(index / this.replicas)] ?? '';
        for (const { digest, disk, isHeard } of unpack(cell)) {
          if (!isHeard) continue;
          const unknown = { message: { type: phase }, sentAt: 0, dueAt: [] };
          votes.push({ signer, phase, view, slot, digest, isCorrect: disk !== null, ...unknown });
        }
      });
    }
    return votes.length > 0 ? votes : undefined;
  }
}

type Recall = (slot: Slot) => readonly SentVote[] | undefined;

/** Lists the recent slots, but answers for the old ones too. */
class HeardVotes extends SharedMap<Slot, readonly SentVote[]> {
  private readonly recall: Recall;

  constructor(recall: Recall) {
    super();
    this.recall = recall;
  }

  override get(slot: Slot): ReturnType<Recall> {
    return super.get(slot) ?? this.recall(slot);
  }

  override has(slot: Slot): boolean {
    return this.get(slot) !== undefined;
  }
}

function unpack(cell: Cell): readonly Entry[] {
  if (cell === undefined) return [];
  if (typeof cell === 'string') return [{ digest: cell, disk: 0, isHeard: true, proof: 'dropped' }];
  return 'digest' in cell ? [cell] : cell;
}

function pack(entries: readonly Entry[]): Cell {
  return entries.length > 1 ? entries : entries[0];
}

function copyCell(cell: Cell): Cell {
  return pack(unpack(cell).map((entry) => ({ ...entry })));
}

function archiveCell(cell: Cell): Cell {
  const entries = unpack(cell);
  if (entries.length === 1 && entries[0]?.disk === 0) return entries[0].digest;
  return pack(entries.map((entry) => ({ ...entry, proof: entry.proof && 'dropped' })));
}
