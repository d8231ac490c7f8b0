import { LitElement } from 'lit';

const views = new Set<LitElement>();
const PAUSE_MS = 250; // people cannot read faster
let pausing = false;
let missed = false;

/** Renders everything that is on the page. After what a person did, an outdated button would lose their next click. */
export function redrawNow(): void {
  views.forEach((view) => view.requestUpdate());
}

/** Renders at once, but at most four times a second. For what changes by itself, such as prices. */
export function redraw(): void {
  missed = pausing;
  if (pausing) return;
  redrawNow();
  pausing = true;
  setTimeout(() => {
    pausing = false;
    if (missed) redraw();
  }, PAUSE_MS);
}

let soon: ReturnType<typeof setTimeout> | undefined;

/** Renders again after a while, for what changes with the time alone. */
export function redrawSoon(afterMs: number): void {
  soon ??= setTimeout(() => {
    soon = undefined;
    redraw();
  }, afterMs);
}

/** A part of the page. It shows what `exchange` knows, and renders into the page itself: page.css styles all parts. */
export abstract class View extends LitElement {
  protected override createRenderRoot(): HTMLElement {
    return this;
  }

  override connectedCallback(): void {
    super.connectedCallback();
    views.add(this);
  }

  override disconnectedCallback(): void {
    super.disconnectedCallback();
    views.delete(this);
  }
}
