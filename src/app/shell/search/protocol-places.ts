/** The sections of the protocols' pages as places of the search. */
import type { ProtocolText } from '../../../session/algorithm/service.ts';
import { protocolHash } from '../../routes/protocol-place.ts';
import { abouts } from '../../routes/protocols.ts';
import { LIES_INTRODUCTION, PART_TITLES, titleOfProof } from '../../screens/protocol/parts.ts';
import type { Searchable } from '../../word-index/searchable.ts';

export const DIFFERENCES = PART_TITLES.differences;

const NAMES_OF_LIES = 'Byzantine behaviour, malicious messages, attacks';

/** Without a protocol's text, which needs the engine, only its differences are listed. */
export function listProtocolSections(texts: readonly ProtocolText[]): readonly Searchable[] {
  return [...abouts].flatMap(([id, about]) => {
    const toSection = (part: string, title: string, sentences: readonly string[]): Searchable => {
      const hash = protocolHash({ id, part, run: undefined });
      const passages = sentences.map((says) => ({ hash, says }));
      return { kind: 'section', hash, parent: about.title, title, says: '', protocol: id, passages };
    };
    const differences = toSection('differences', PART_TITLES.differences, about.differs);
    const text = texts.find(({ protocol }) => protocol === id);
    if (text === undefined) return [differences];
    const messages = text.messages.map(({ type, says }) => `${type}: ${says}`);
    const lies = text.lies.map((title) => `One kind of liar ${title}.`);
    return [
      differences,
      toSection('idea', PART_TITLES.idea, [...text.overview, ...messages]),
      toSection('proof', titleOfProof(id), text.idea),
      { ...toSection('lies', PART_TITLES.lies, [LIES_INTRODUCTION, ...lies]), about: NAMES_OF_LIES },
      toSection('model', PART_TITLES.model, text.simplified),
    ];
  });
}
