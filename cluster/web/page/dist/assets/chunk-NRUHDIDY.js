import{i as a}from"./chunk-LBEBO2O2.js";function $(n,s,r,l,i){let e=Object.keys(r);return a`<div class="choice" role="tablist" aria-label=${s} @keydown=${t=>{let c={ArrowRight:1,ArrowLeft:e.length-1}[t.key];if(!c)return;let d=(e.indexOf(l)+c)%e.length;i(e[d]),t.currentTarget.children[d].focus()}}>
    ${e.map(t=>a`<button
          type="button"
          role="tab"
          id="${n}-${t}"
          aria-selected=${t===l}
          aria-controls="${n}-panel"
          tabindex=${t===l?0:-1}
          @click=${()=>i(t)}
        >
          ${r[t]}
        </button>`)}
  </div>`}function g(n,s,r,l,i){return a`<fieldset class="choice">
    <legend class="hidden">${s}</legend>
    ${Object.entries(r).map(([e,o])=>a`<label
          ><input
            type="radio"
            name=${n}
            value=${e}
            .checked=${e===l}
            @change=${()=>i(e)}
          />${o}</label
        >`)}
  </fieldset>`}export{$ as a,g as b};
