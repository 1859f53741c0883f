/**
 * The screen `#/teach/embed`: a link of this page as readers will see it in a frame, and the frame's code.
 */

import * as v from 'valibot';
import { Choice } from '../../../../app/lab/choice.tsx';
import { heightFor, LARGE, SMALL } from '../../../../app/parts/export/frame.ts';
import { FrameField } from '../../../../app/parts/export/frame-field.tsx';
import { embedLink, fullLink } from '../../../../app/routes/embed.ts';
import { replaceAddress } from '../../../../app/routes/history.ts';
import { useEntryState } from '../../../../app/routes/kept.ts';
import { defineRoute, numberAmong } from '../../../../app/routes/route.ts';
import { scenarioHash } from '../../../../app/routes/scenario-hash.ts';
import { useRoute } from '../../../../app/routes/use-route.ts';
import { EmptyState } from '../../../../app/widgets/empty-state.tsx';
import { wholeSentence } from '../../../../core/text/names.ts';
import { EXAMPLE } from '../../../course/pages/model/example.ts';
import { ToolScreen } from '../../tools/ui/tool-screen.tsx';
import { readEmbeddedHash } from './embedded-hash.ts';
import '../../../../app/lab/lab.css';
import './embed-screen.css';

const WIDTHS = [SMALL.width, LARGE.width];
const route = defineRoute('/teach/embed', v.object({ width: numberAmong(WIDTHS, LARGE.width) }));

export function EmbedScreen() {
  const example = `${scenarioHash(EXAMPLE.protocol, EXAMPLE.scenario)}&at=${EXAMPLE.at}`;
  const [text, setText] = useEntryState('embedded link', v.string(), fullLink(location.href, example));
  const { width } = useRoute(route).value;
  const size = { width, height: heightFor(width) };
  const hash = readEmbeddedHash(text);
  const link = hash.ok ? embedLink(fullLink(location.href, hash.value)) : null;
  return (
    <ToolScreen title="Embed a run" says="Paste a link, and copy the code into your slides or your website.">
      <div className="teach-split">
        <section className="embed-form surface box">
          <h2>What to show</h2>
          <label className="lab-choice flex-column">
            <span>Link to a run, lesson, challenge or lab</span>
            <textarea
              className="input mono"
              rows={3}
              value={text}
              onChange={({ target }) => setText(target.value)}
            />
          </label>
          <Choice
            label="Size"
            options={WIDTHS}
            textOf={(pixels) => `${pixels} × ${heightFor(pixels)}`}
            value={width}
            onChange={(pixels) => replaceAddress(route.hash({ width: pixels }))}
          />
          {link && <FrameField link={link} title="Quorumscope" size={size} isMain />}
        </section>
        <section className="surface box">
          <h2>What your readers see</h2>
          {link && <iframe className="embed-preview" src={link} title="Preview" {...size} />}
          {!hash.ok && <EmptyState isFailure>{wholeSentence(hash.problem)}</EmptyState>}
        </section>
      </div>
    </ToolScreen>
  );
}
