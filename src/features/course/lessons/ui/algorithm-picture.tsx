/** The picture `algorithm`: the listing of the run's protocol, with a link to change it in the sandbox. */
import type { ReactNode } from 'react';
import { ListingView } from '../../../../app/algorithm/listing-view.tsx';
import { useAlgorithm } from '../../../../app/algorithm/use-algorithm.ts';
import { ChangeRulesLink } from '../../../../app/parts/change-rules-link.tsx';
import { abouts } from '../../../../app/routes/protocols.ts';
import { useUi } from '../../../../app/store/hooks/use-store.ts';
import { readSectionTitle } from '../../script/model/algorithm.ts';
import './algorithm-picture.css';

export function AlgorithmPicture({ show }: { readonly show: string }): ReactNode {
  const info = useUi((state) => state.info);
  const algorithm = useAlgorithm();
  if (info === null || algorithm === null) return <div className="picture" aria-busy />;
  const chosen = readSectionTitle(show);
  const sections = algorithm.listing.sections.filter(({ title }) => chosen === null || title === chosen);
  return (
    <div className="picture algorithm-picture" data-is-section={chosen !== null}>
      <ListingView
        key={show}
        listing={{ ...algorithm.listing, sections }}
        thresholds={info.thresholds ?? {}}
        dropped={info.bugs?.map(({ id }) => id) ?? []}
        paperUrl={abouts.get(algorithm.protocol)?.url}
      />
      <ChangeRulesLink key={algorithm.protocol} protocol={algorithm.protocol} />
    </div>
  );
}
