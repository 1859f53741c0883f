/**
 * Every sentence that is made from the engine's data. This file chooses the language, and nobody else imports
 * from a language's folder. A second language is a second folder with the same functions.
 */
export { type Claim, claimWords, fraudWords, unprovedWords } from './english/account-check.ts';
export {
  actWords,
  branchWords,
  type Done,
  doneWords,
  keptWords,
  restartWords,
  sameScenarioWords,
} from './english/acts.ts';
export { headlineOf, valuesInWords } from './english/alarms.ts';
export { attackWords } from './english/attack.ts';
export { outcomeBeside, unplayedWords } from './english/beside.ts';
export { describeCommand } from './english/commands.ts';
export {
  type ContractFlaw,
  clearingWords,
  contractStory,
  dealStory,
  dollarWords,
  escrowWords,
  flawWords,
  gainWords,
  gapWords,
  type Happening,
  happeningWords,
  heldWords,
  outcomeWords,
  partyWords,
  savingWords,
} from './english/contracts.ts';
export {
  availabilityWords,
  barWords,
  consentWords,
  consistencyWords,
  cutLossWords,
  cutWords,
  paymentWords,
} from './english/cut.ts';
export { divergenceWords } from './english/differences.ts';
export { explain, outcomeOf, reasonWords, sentWords, type Wording } from './english/explain.ts';
export {
  faultBudget,
  faultyCount,
  faultyNow,
  faultySummary,
  tooFewReplicas,
  tooManyFaulty,
} from './english/faults.ts';
export { fill, type NameOf, textOf } from './english/fill.ts';
export {
  countText,
  countWords,
  eraName,
  noOpWords,
  phaseWord,
  shortCount,
  viewName,
} from './english/glyphs.ts';
export { guideLabel, guideWords } from './english/guide.ts';
export { heardLines, heardWords } from './english/heard.ts';
export { effectWords, fateWords } from './english/inspected.ts';
export { lieWords } from './english/lies.ts';
export { mapWords } from './english/map.ts';
export {
  bidWords,
  changeWords,
  defaultWords,
  differenceName,
  differenceWords,
  durationWords,
  endWords,
  inUsd,
  lossWords,
  marginWords,
  payerWords,
  promiseWords,
  roundUsd,
  settledWords,
  settlementWords,
  traderName,
  usdNumber,
  wholeUsd,
} from './english/market.ts';
export { commandWords, resultWords, rightWords } from './english/market-commands.ts';
export { marketFault, marketPromise } from './english/market-faults.ts';
export { splitWords } from './english/market-split.ts';
export { marketTerms, statusMeanings } from './english/market-terms.ts';
export { laneMarkWords, markWords, unknownHere } from './english/marks.ts';
export {
  memberChangeWords,
  memberWords,
  percentWords,
  shareOfVotes,
  weightWords,
} from './english/member-changes.ts';
export {
  badWeightWords,
  changeRuleWords,
  memberTexts,
  powersLoadedWords,
  powersRefusedWords,
  powerWords,
  tenureWords,
} from './english/members.ts';
export { miningWords } from './english/mining.ts';
export {
  counted,
  grouped,
  ledBy,
  pluralOf,
  repliesWords,
  seatName,
  seatNames,
  sentenceCase,
  shortDigest,
  wholeSentence,
  withFullStop,
} from './english/names.ts';
export { ownWords } from './english/own.ts';
export { nameOfProperty } from './english/properties.ts';
export {
  certificateName,
  clusterWords,
  electorateWords,
  type Overlap,
  overlapWords,
  quorumSentence,
  type Share,
  shareWords,
  votedTwice,
} from './english/quorums.ts';
export {
  afterWords,
  deedWords,
  gainedWords,
  type Mistake,
  moralWords,
  personName,
  playsWords,
  questionWords,
  type RollupChoice,
  type RollupDeed,
  type RollupMoral,
  type RollupPerson,
  type RollupSide,
  type RollupStep,
  rollupChoices,
  rollupHeadings,
  rollupPurpose,
  rollupSides,
  saysWords,
  stepWords,
  stretchWords,
} from './english/rollup.ts';
export {
  compareWords,
  costWords,
  provedLevels,
  type RollupLevel,
  rollupLevels,
  rollupParts,
  withdrawalWords,
} from './english/rollup-compared.ts';
export {
  type RollupLie,
  rollupLies,
  rollupStory,
  simulatedProof,
  startWords,
} from './english/rollup-stories.ts';
export {
  actSpoken,
  listed,
  partsSpoken,
  phasesSentence,
  placeSpoken,
  spokenArrival,
} from './english/speech.ts';
export { correctedWords, soughtWords, stopWords } from './english/stops.ts';
export { cutAtTerms, type Used } from './english/terms.ts';
export { topologyWords } from './english/topology.ts';
export { brokenWords, factsWords, spokenBroken } from './english/verdicts.ts';
export { replicaWaits, waitingLines, waitingShort, waitingWords } from './english/waiting.ts';
export { missingWords, waitWords, whyWords } from './english/why.ts';
