/** The base's glossary, in which each term links to a moment of the course. */
import type { ReactNode } from 'react';
import { TermsScreen } from '../../../../app/screens/terms/terms-screen.tsx';
import { findMoment } from './term-examples.ts';

export function GlossaryScreen(): ReactNode {
  return <TermsScreen findExample={findMoment} />;
}
