import{c as o}from"./chunk-P5E4SSGA.js";import{h as r}from"./chunk-3X76MOMO.js";function $(a,s,l,n,i){let t=Object.keys(l);return o`<div class="choice" role="tablist" aria-label=${s} @keydown=${e=>{let g={ArrowRight:1,ArrowLeft:t.length-1}[e.key];if(!g)return;let d=(t.indexOf(n)+g)%t.length;i(t[d]),e.currentTarget.children[d].focus()}}>
    ${t.map(e=>o`<button
          type="button"
          role="tab"
          id="${a}-${e}"
          aria-selected=${e===n}
          aria-controls="${a}-panel"
          tabindex=${e===n?0:-1}
          @click=${()=>i(e)}
        >
          ${l[e]}
        </button>`)}
  </div>`}function u(a,s,l,n,i){return o`<fieldset class="choice">
    <legend class="hidden">${s}</legend>
    ${Object.entries(l).map(([t,c])=>o`<label
          ><input
            type="radio"
            name=${a}
            value=${t}
            .checked=${t===n}
            @change=${()=>i(t)}
          />${c}</label
        >`)}
  </fieldset>`}var m={Hour:r("Hour"),Day:r("Day"),Week:r("Week"),Month:r("Month"),All:r("All")};function f(a,s,l,n,i){let t=Object.keys(s).filter(e=>e==="All"||e===n||s[e]<l),c=Object.fromEntries(t.map(e=>[e,m[e]]));return t.length>1?u(a,r("Time shown"),c,n,i):""}export{$ as a,u as b,f as c};
