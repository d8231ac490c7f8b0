import{c as t}from"./chunk-P5E4SSGA.js";import{h as r,o as l,p as s,r as i}from"./chunk-3X76MOMO.js";var m=["es","ko","pt"],h={name:"Quorumbook"},c=document.querySelector("meta[name=site]")?.content,o=c?JSON.parse(c):h,a=document.documentElement,p=n=>n.replace(/^[\w-]+\((#\w+), (#\w+)\)$/,"var(--lightningcss-light, $1) var(--lightningcss-dark, $2)");for(let[n,e]of Object.entries(o.colors??{}))a.style.setProperty(n,p(e));var u=()=>a.dataset.theme?a.dataset.theme==="dark":matchMedia("(prefers-color-scheme: dark)").matches,M=()=>o.logo?t`<img src=${u()&&o.dark_logo||o.logo} alt="" />`:t`<svg viewBox="0 0 24 24" aria-hidden="true">
        <path d="M2 3h9v5H2zM5 10h6v4H5zM8 16h3v5H8zM13 3h3v5h-3zM13 10h6v4h-6zM13 16h9v5h-9z" />
      </svg>`;function d(){let n=e=>new Intl.DisplayNames([e],{type:"language"}).of(e)??e;return t`<select
      aria-label=${r("Language")}
      @change=${({target:e})=>i(e.value)}
    >
      ${l.map(e=>t`<option value=${e} lang=${e} ?selected=${e===s}>${n(e)}</option>`)}
    </select>
    ${m.includes(s)?t`<span>${r("Translated from English by an AI model.")}</span>`:""}`}function b(){let n=(o.links??[]).map(([e,g])=>t`<a href=${g} target="_blank" rel="noreferrer">${e}</a>`);return t`<footer class="bottom"><b>${o.name}</b>${n}${d()}</footer>`}export{o as a,u as b,M as c,b as d};
