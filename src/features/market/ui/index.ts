/** What this lab adds to the page. The first visit loads this file, so the rest comes with `import()`. */
import { Scale } from 'lucide-react';
import type { FeatureUi } from '../../../app/routes/features.ts';

export const ui: FeatureUi = {
  page: () => import('./lab/market-page.tsx').then((module) => module.MarketPage),
  furtherPages: {
    contracts: () => import('./contracts/contracts-page.tsx').then((module) => module.ContractsPage),
    collateral: () => import('./collateral/collateral-page.tsx').then((module) => module.CollateralPage),
  },
  cover: {
    title: 'Market',
    icon: Scale,
    panel: () => import('./panel/market-panel.tsx').then((module) => module.MarketPanel),
  },
  figures: {
    prices: () => import('./figures/prices.tsx').then((module) => module.PricesFigure),
    books: () => import('./figures/books.tsx').then((module) => module.BooksFigure),
    debt: () => import('./figures/seller.tsx').then((module) => module.DebtFigure),
    margin: () => import('./figures/seller.tsx').then((module) => module.MarginFigure),
    waterfall: () => import('./figures/books.tsx').then((module) => module.WaterfallFigure),
    fund: () => import('./figures/fund.tsx').then((module) => module.FundFigure),
    proofs: () => import('./figures/proofs.tsx').then((module) => module.ProofsFigure),
    totals: () => import('./figures/proofs.tsx').then((module) => module.TotalsFigure),
    path: () => import('./figures/proofs.tsx').then((module) => module.PathFigure),
  },
};
