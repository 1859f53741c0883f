/** The heading and the cards that the teacher's tools share. */
import type { ReactNode } from 'react';
import { Breadcrumbs } from '../../../../app/parts/breadcrumbs.tsx';
import { Figure } from '../../../../app/parts/cards.tsx';
import { toolFigures } from './tool-figures.tsx';
import './tool-screen.css';

interface ToolScreenProps {
  readonly title: string;
  readonly says: string;
  readonly isBusy?: boolean;
  readonly children: ReactNode;
}

export function ToolScreen({ title, says, isBusy, children }: ToolScreenProps): ReactNode {
  return (
    <main className="reading teach-tool" data-busy={isBusy}>
      <header>
        <Breadcrumbs navPage="teach" here={title} />
        <h1>{title}</h1>
        <p className="lead">{says}</p>
      </header>
      {children}
    </main>
  );
}

interface ToolCardProps {
  readonly figure: keyof typeof toolFigures;
  readonly title: string;
  readonly children: ReactNode;
}

export function ToolCard({ figure, title, children }: ToolCardProps): ReactNode {
  return (
    <section className="surface box">
      <Figure>{toolFigures[figure]}</Figure>
      <h2>{title}</h2>
      {children}
    </section>
  );
}

/**
 * Without `--no-install`, npx would offer a stranger's package of this name to a teacher who has not
 * installed ours.
 */
export function ToolCommand({ children }: { readonly children: ReactNode }): ReactNode {
  return (
    <>
      <code className="inset">npx --no-install quorumscope {children}</code>
      <InstallLink />
    </>
  );
}

export function InstallLink(): ReactNode {
  return (
    <a className="link" href="#/manual/install">
      How to install the command
    </a>
  );
}
