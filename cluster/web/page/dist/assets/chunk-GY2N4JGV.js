import{a as c}from"./chunk-BOMT2XXO.js";import{a as i,b as p,c as l}from"./chunk-YUGXYYUZ.js";import{a as o,i as r,pa as a,y as s}from"./chunk-5PQNY5ZP.js";var t=class extends s{constructor(){super(...arguments);this.copied=""}render(){let e=location.origin+this.link.path,n=()=>{this.querySelector("input").select(),navigator.clipboard?.writeText(e).then(()=>this.copied=e,()=>{})};return r`${c(e,"QR code of the link")}
      <p class="with-button">
        <input type="text" readonly aria-label="Link to copy" .value=${e} />
        <button type="button" @click=${n}>${this.copied===e?"\u2713 Copied":"Copy"}</button>
      </p>
      <small>It works once, until ${a(this.link.expires_at)}.</small>`}};o([p({attribute:!1})],t.prototype,"link",2),o([l()],t.prototype,"copied",2),t=o([i("one-time-link")],t);
