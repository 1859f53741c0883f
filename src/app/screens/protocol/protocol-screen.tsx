/**
 * The page of a protocol, which a course links to: how it works beside a live run, and the details
 * below them. Each run and each part has an address.
 */

import { useId } from 'react';
import type { About } from '../../../protocols/about.ts';
import type { ListedRun } from '../../../session/questions/prepared-runs.ts';
import { DecisionBoard } from '../../board/decision-board.tsx';
import { byKind, shortTitle, withDefaultFirst } from '../../controls/header/sections.ts';
import { Breadcrumbs } from '../../parts/breadcrumbs.tsx';
import { ChangeRulesLink } from '../../parts/change-rules-link.tsx';
import { BoardPicture, Picture } from '../../picture/picture.tsx';
import { Player } from '../../player/player.tsx';
import { isEmbedded } from '../../routes/embed.ts';
import { replaceAddress } from '../../routes/history.ts';
import { useUnread } from '../../routes/mistake.ts';
import { type ProtocolPlace, parseProtocolPlace, protocolHash } from '../../routes/protocol-place.ts';
import { abouts } from '../../routes/protocols.ts';
import { navPageOf } from '../../routes/screens.ts';
import { useHash, usePath } from '../../routes/use-route.ts';
import { useRuns } from '../../store/hooks/use-catalogue.ts';
import { selectMainPart } from '../../store/hooks/use-description.ts';
import { useUi } from '../../store/hooks/use-store.ts';
import { Button } from '../../widgets/button.tsx';
import { lazyPart } from '../../widgets/lazy-part.tsx';
import { Loading } from '../../widgets/loading.tsx';
import { useMedia } from '../../widgets/use-media.ts';
import './protocol.css';

// Its cards need the texts of all lessons and challenges. The run does not wait for them.
const Reading = lazyPart(() => import('./reading.tsx'), 'Reading', <div aria-busy />);
const Overview = lazyPart(() => import('./overview.tsx'), 'Overview', <Loading />);
const ProtocolAlgorithm = lazyPart(() => import('./algorithm.tsx'), 'ProtocolAlgorithm', <Loading />);

const WIDE_WINDOW = '(min-width: 1200px) and (min-height: 501px)';
/** Here the main picture needs the player's whole height, so the other one stands below the player. */
const PHONE_WINDOW = '(max-width: 459px) and (min-height: 501px)';

export function ProtocolScreen() {
  const place = parseProtocolPlace(useHash());
  usePath(['run', 'part']);
  const about = abouts.get(place?.id ?? '');
  return place && about && <ProtocolPage key={place.id} place={place} about={about} />;
}

function ProtocolPage({ place, about }: { readonly place: ProtocolPlace; readonly about: About }) {
  const all = withDefaultFirst(useRuns(true, place.id) ?? []);
  const runs = all.filter(({ id, isUnlisted }) => !isUnlisted || id === place.run);
  const isOpen = useUi((state) => state.info?.protocol.id === place.id);
  const chosen = runs.find(({ id }) => id === place.run) ?? runs[0];
  const isUnknown = chosen !== undefined && place.run !== undefined && place.run !== chosen.id;
  useUnread(useHash(), isUnknown);
  const isBeside = useMedia(WIDE_WINDOW) && !isEmbedded();
  const isSecondBelow = useMedia(PHONE_WINDOW) && !isEmbedded();
  const main = useUi(selectMainPart);
  const showsRules = isBeside && place.part === 'rules';
  // Beside the listing, the ring would take half of the chain's room.
  const isBoardAlone = main === 'board' && (isSecondBelow || showsRules);
  const isAtRun = place.part === undefined || showsRules || (isBeside && place.part === 'idea');
  const toggleRules = (): void =>
    replaceAddress(protocolHash({ ...place, part: showsRules ? undefined : 'rules' }));
  const changeLink = <ChangeRulesLink protocol={place.id} className="protocol-change" />;
  const listing = isOpen && !isEmbedded() && (
    <>
      {changeLink}
      <ProtocolAlgorithm />
    </>
  );
  return (
    <main className="protocol" aria-busy={!isOpen}>
      <div className="protocol-first flex-column" id="run" tabIndex={-1}>
        <Breadcrumbs navPage={navPageOf('protocol')} here={about.title}>
          {chosen && (
            <RunChoice
              runs={runs}
              chosen={chosen.id}
              place={{ ...place, part: showsRules ? 'rules' : undefined }}
            />
          )}
        </Breadcrumbs>
        <header data-in-view>
          <h1>{about.title}</h1>
          <p className="lead">{about.says}</p>
        </header>
        {isUnknown && (
          <p className="problem" role="alert">
            {about.title} has no run “{place.run?.slice(0, 40)}”, so this is its first one.
          </p>
        )}
        <div className="protocol-pair flex-fill" data-idea={(isBeside && !showsRules) || undefined}>
          {isBeside && (
            <section className="protocol-card surface flex-column">
              <header className="flex-line">
                <h2 className="flex-fill">{showsRules ? 'The algorithm' : 'How it works'}</h2>
                {showsRules && changeLink}
                <Button onClick={toggleRules}>{showsRules ? 'Show the idea' : 'Show the rules'}</Button>
              </header>
              <div className={`${showsRules ? 'protocol-algorithm' : 'protocol-idea'} flex-column flex-fill`}>
                {isOpen && (showsRules ? <ProtocolAlgorithm /> : <Overview />)}
              </div>
            </section>
          )}
          {chosen ? (
            <Player source={chosen.source} autoplay={isAtRun} keptAs={chosen.id}>
              {isBoardAlone ? <BoardPicture /> : <Picture board={!isSecondBelow} isAlone={false} />}
            </Player>
          ) : (
            <Loading />
          )}
        </div>
      </div>
      {isOpen && isSecondBelow && (
        <div className="protocol-second surface flex-column" data-main={main}>
          {main === 'board' ? <Picture board={false} isAlone={false} /> : <DecisionBoard />}
        </div>
      )}
      {isOpen && (
        <Reading
          place={place}
          about={about}
          runs={runs}
          listing={isBeside ? null : listing}
          isAtRun={isAtRun}
        />
      )}
    </main>
  );
}

interface ChoiceProps {
  readonly runs: readonly ListedRun[];
  readonly chosen: string;
  /** What another run keeps of the address. */
  readonly place: ProtocolPlace;
}

function RunChoice({ runs, chosen, place }: ChoiceProps) {
  const id = useId();
  // Any other part lies below the run, and a reload must not jump there.
  const part = place.part === 'rules' ? place.part : undefined;
  return (
    <div className="protocol-choice flex-line">
      <label htmlFor={id}>Run</label>
      <select
        id={id}
        className="input"
        value={chosen}
        onChange={({ target }) => replaceAddress(protocolHash({ ...place, run: target.value, part }))}
      >
        {byKind(runs).map(({ title, entries }) => (
          <optgroup key={title} label={title}>
            {entries.map((run) => (
              <option key={run.id} value={run.id}>
                {shortTitle(run.title, run.protocolTitle)}
              </option>
            ))}
          </optgroup>
        ))}
      </select>
    </div>
  );
}
