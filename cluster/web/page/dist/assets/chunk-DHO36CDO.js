import{i as l}from"./chunk-5PQNY5ZP.js";function m(r,a,s,n,i){let t=Object.keys(s);return l`<div class="choice" role="tablist" aria-label=${a} @keydown=${e=>{let c={ArrowRight:1,ArrowLeft:t.length-1}[e.key];if(!c)return;let g=(t.indexOf(n)+c)%t.length;i(t[g]),e.currentTarget.children[g].focus()}}>
    ${t.map(e=>l`<button
          type="button"
          role="tab"
          id="${r}-${e}"
          aria-selected=${e===n}
          aria-controls="${r}-panel"
          tabindex=${e===n?0:-1}
          @click=${()=>i(e)}
        >
          ${s[e]}
        </button>`)}
  </div>`}function d(r,a,s,n,i){return l`<fieldset class="choice">
    <legend class="hidden">${a}</legend>
    ${Object.entries(s).map(([t,o])=>l`<label
          ><input
            type="radio"
            name=${r}
            value=${t}
            .checked=${t===n}
            @change=${()=>i(t)}
          />${o}</label
        >`)}
  </fieldset>`}function b(r,a,s,n,i){let t=Object.keys(a).filter(e=>e==="All"||e===n||a[e]<s),o=Object.fromEntries(t.map(e=>[e,e]));return t.length>1?d(r,"Time shown",o,n,i):""}export{m as a,d as b,b as c};
