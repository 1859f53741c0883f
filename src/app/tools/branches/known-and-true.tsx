/**
 * The same moment twice: the true state on the left, one replica's knowledge on the right. Acts and moves
 * belong to the left stage; the right one follows, and the reader chooses its replica.
 */

import { Picture } from '../../picture/picture.tsx';
import { useActions, useUi } from '../../store/hooks/use-store.ts';
import { Select } from '../../widgets/fields/select.tsx';
import { useNamed } from '../../widgets/names.ts';
import { BackButton } from './back-button.tsx';
import { BesideStage } from './beside-stage.tsx';
import './branches.css';

export function KnownAndTrue({ viewer, editable }: { readonly viewer: number; readonly editable: boolean }) {
  const named = useNamed();
  return (
    <div className="stages is-pair" data-figure="what is true and what one replica knows">
      <Head viewer={viewer} />
      <section className="stages-seat" aria-label="As it is">
        <Picture editable={editable} />
        <p className="pair-name flex-line">
          <strong>As it is</strong>
        </p>
      </section>
      <section className="stages-seat" aria-label={named(`As R${viewer} knows it`)}>
        <BesideStage />
        <p className="pair-name flex-line">
          <strong>{named(`As R${viewer} knows it`)}</strong>
        </p>
      </section>
    </div>
  );
}

function Head({ viewer }: { readonly viewer: number }) {
  const named = useNamed();
  const replicas = useUi((state) => state.info?.replicas ?? 0);
  const { setLocalViewBeside } = useActions();
  return (
    <section className="pair-head flex-line" aria-label="The true state and what one replica knows">
      <label className="field">
        Compare the true state with what{' '}
        <Select
          value={viewer}
          options={Array.from({ length: replicas }, (_, id) => [id, named(`R${id}`)] as const)}
          onChange={setLocalViewBeside}
        />{' '}
        knows
      </label>
      <p className="hint pair-sentence">
        The other replicas appear as its last message from them described them. It knows which messages it
        sent, but not whether they arrived.
      </p>
      <BackButton onClick={() => void setLocalViewBeside(null)} />
    </section>
  );
}
