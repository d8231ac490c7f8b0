import { msg } from '@lit/localize';
import { html, type TemplateResult } from 'lit';

/** Buttons of which one is chosen; arrow keys move between them. What they show has the id `${id}-panel`. */
export function tabs<Name extends string>(
  id: string,
  label: string,
  names: Record<Name, string>,
  chosen: Name,
  choose: (name: Name) => void,
): TemplateResult {
  const all = Object.keys(names) as Name[];
  const move = (event: KeyboardEvent): void => {
    const step = { ArrowRight: 1, ArrowLeft: all.length - 1 }[event.key];
    if (!step) return;
    const next = (all.indexOf(chosen) + step) % all.length;
    choose(all[next]!);
    ((event.currentTarget as HTMLElement).children[next] as HTMLElement).focus();
  };
  return html`<div class="choice" role="tablist" aria-label=${label} @keydown=${move}>
    ${all.map(
      (name) =>
        html`<button
          type="button"
          role="tab"
          id="${id}-${name}"
          aria-selected=${name === chosen}
          aria-controls="${id}-panel"
          tabindex=${name === chosen ? 0 : -1}
          @click=${() => choose(name)}
        >
          ${names[name]}
        </button>`,
    )}
  </div>`;
}

/** One of several values, as radio buttons that look like tabs. */
export function choice<Value extends string>(
  name: string,
  label: string,
  values: Record<Value, string>,
  chosen: Value,
  choose: (value: Value) => void,
): TemplateResult {
  return html`<fieldset class="choice">
    <legend class="hidden">${label}</legend>
    ${(Object.entries(values) as [Value, string][]).map(
      ([value, text]) =>
        html`<label
          ><input
            type="radio"
            name=${name}
            value=${value}
            .checked=${value === chosen}
            @change=${() => choose(value)}
          />${text}</label
        >`,
    )}
  </fieldset>`;
}

const RANGE_NAMES: Record<string, string> = {
  Hour: msg('Hour'),
  Day: msg('Day'),
  Week: msg('Week'),
  Month: msg('Month'),
  All: msg('All'),
};

/** The ranges of a chart whose data is `age` ms old. Those that would show the same as `All` are left out. */
export function rangeChoice<Range extends string>(
  name: string,
  ranges: Record<Range, number>,
  age: number,
  chosen: Range,
  choose: (range: Range) => void,
): TemplateResult | string {
  const useful = (Object.keys(ranges) as Range[]).filter((one) => one === 'All' || one === chosen || ranges[one] < age);
  const names = Object.fromEntries(useful.map((one) => [one, RANGE_NAMES[one]])) as Record<Range, string>;
  return useful.length > 1 ? choice(name, msg('Time shown'), names, chosen, choose) : '';
}
