/** A figure at its own address, such as `#/figure/quorums?n=7&f=2&q=5`. The address follows the controls. */
import { useEffect, useMemo } from 'react';
import * as v from 'valibot';
import { Conclusion, LabPage } from '../../../../app/lab/lab-page.tsx';
import { useMistake } from '../../../../app/routes/mistake.ts';
import { defineRoute, describeUnknown, settingNames } from '../../../../app/routes/route.ts';
import { UnknownAddress } from '../../../../app/routes/unknown-address.ts';
import { useHash } from '../../../../app/routes/use-route.ts';
import { NotOpen } from '../../frame/ui/frame.tsx';
import type { StandaloneFigure } from '../../script/model/figures/names.ts';
import { type FigureSetting, readSetting } from '../../script/model/figures/settings.ts';
import { Mistake } from '../../script/model/mistake.ts';
import { FIGURE_ENTRIES } from './entries.tsx';
import { PlayFigure, useSetting } from './figure.tsx';

const route = defineRoute('/figure/:figure?', v.record(v.string(), v.string()));
/** Browsers limit how often an address may change, so it waits for a pause in the dragging. */
const PAUSE_MS = 300;

const HEADINGS: Readonly<Record<StandaloneFigure, readonly [question: string, answer: string]>> = {
  quorums: [
    'How large must a quorum be?',
    'Any two quorums must share an honest replica, and a quorum must be possible without the liars.',
  ],
  time: [
    'When does liveness return?',
    'It must return after the global stabilisation time (GST), once the timeout is long enough for a vote.',
  ],
  possible: [
    'How many replicas tolerate f faults?',
    'The number n depends on how long messages can take, and on what a faulty replica can do.',
  ],
};

export function FigureScreen() {
  const hash = useHash();
  const read = useMemo(() => readAddress(hash), [hash]);
  const names = settingNames(hash).map((name) => name.toLowerCase());
  useMistake(hash, typeof read === 'string' ? null : describeUnknown(names, Object.keys(read.values)));
  if (typeof read === 'string' && !hash.includes('?')) return <UnknownAddress />;
  if (typeof read === 'string') return <NotOpen navPage="learn" what="figure" problem={read} />;
  if (read.name === 'work') return <UnknownAddress />;
  return <OpenFigure key={read.name} given={read} />;
}

function OpenFigure({ given }: { readonly given: FigureSetting & { readonly name: StandaloneFigure } }) {
  const { setting, onSetting } = useSetting(given);
  const [title, says] = HEADINGS[given.name];
  useEffect(() => {
    if (setting === given) return;
    const hash = route.hash({ figure: setting.name, ...setting.values });
    const timer = setTimeout(() => location.replace(hash), PAUSE_MS);
    return () => clearTimeout(timer);
  }, [setting, given]);
  return (
    <LabPage
      entry={{ name: FIGURE_ENTRIES[given.name].title, title, says }}
      conclusion={<Conclusion says={says} />}
    >
      <PlayFigure setting={setting} onSetting={onSetting} />
    </LabPage>
  );
}

/** The setting, or what is wrong with the address. */
function readAddress(hash: string): FigureSetting | string {
  const read = route.read(hash);
  const { figure = '', ...given } = read?.ok ? read.value : {};
  try {
    const { values } = readSetting(figure, []);
    const known = Object.entries(given).filter(([name]) => Object.hasOwn(values, name.toLowerCase()));
    return readSetting(figure, known);
  } catch (error) {
    if (error instanceof Mistake) return `${error.message}, in the address`;
    throw error;
  }
}
