import{a as n}from"./chunk-ZBROO2HV.js";import{_ as m,a as p,d as s,e as l,f as a,n as c}from"./chunk-V7LE6ZEI.js";import{a as r,g as i,h as t}from"./chunk-QR4VDYGK.js";var e=class extends c{constructor(){super(...arguments);this.copied=""}render(){let o=location.origin+this.link.path,d=()=>{this.querySelector("input").select(),navigator.clipboard?.writeText(o).then(()=>this.copied=o,()=>{})};return p`${n(o,t("QR code of the link"))}
      <p class="with-button">
        <input type="text" readonly aria-label=${t("Link to copy")} .value=${o} />
        <button type="button" @click=${d}>${this.copied===o?`\u2713 ${t("Copied")}`:t("Copy")}</button>
      </p>
      <small>${t(i`It works once, until ${m(this.link.expires_at)}.`)}</small>`}};r([l({attribute:!1})],e.prototype,"link",2),r([a()],e.prototype,"copied",2),e=r([s("one-time-link")],e);
