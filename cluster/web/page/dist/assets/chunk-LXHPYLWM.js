import{a as l}from"./chunk-QOF5QB54.js";import{i,ya as m}from"./chunk-YHQLOSKB.js";var b=()=>location.pathname.split("/").filter(Boolean).map(decodeURIComponent),x=t=>new URLSearchParams(location.search).get(t)??"";function p(t,e,r={}){let o=new URLSearchParams(Object.entries(r).map(([a,n])=>[a,String(n)])).toString();return`/${t}/${encodeURIComponent(e)}${o&&`?${o}`}`}var y=(t,e)=>p("events",t,e),R=(t,e)=>p("series",t,e);function u(t,e=!1){history[e?"replaceState":"pushState"](null,"",t),dispatchEvent(new Event("routed")),m()}var v=(t="")=>{document.title=t?`${t} \xB7 ${l.name}`:l.name},h=/^\/(docs|v1)\b/;function w(t){let e=t.target.closest("a"),r=t.button||t.metaKey||t.ctrlKey||t.shiftKey||t.altKey||t.defaultPrevented;!e||r||e.target||e.origin!==location.origin||h.test(e.pathname)||e.hash&&e.pathname===location.pathname||(t.preventDefault(),u(e.pathname+e.search),scrollTo(0,0),document.querySelector("main")?.focus())}function S(t,e,r,o,a){let n=Object.keys(r);return i`<div class="choice" role="tablist" aria-label=${e} @keydown=${s=>{let d={ArrowRight:1,ArrowLeft:n.length-1}[s.key];if(!d)return;let g=(n.indexOf(o)+d)%n.length;a(n[g]),s.currentTarget.children[g].focus()}}>
    ${n.map(s=>i`<button
          type="button"
          role="tab"
          id="${t}-${s}"
          aria-selected=${s===o}
          aria-controls="${t}-panel"
          tabindex=${s===o?0:-1}
          @click=${()=>a(s)}
        >
          ${r[s]}
        </button>`)}
  </div>`}function k(t,e,r,o,a){return i`<fieldset class="choice">
    <legend class="hidden">${e}</legend>
    ${Object.entries(r).map(([n,c])=>i`<label
          ><input
            type="radio"
            name=${t}
            value=${n}
            .checked=${n===o}
            @change=${()=>a(n)}
          />${c}</label
        >`)}
  </fieldset>`}export{S as a,k as b,b as c,x as d,y as e,R as f,u as g,v as h,w as i};
