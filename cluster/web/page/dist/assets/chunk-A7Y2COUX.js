import{a as u}from"./chunk-ZBROO2HV.js";import{a as i,d as n,e as m,f as c,n as l,qa as h}from"./chunk-V7LE6ZEI.js";import{a as r,b as a,c as p,g as d,h as t}from"./chunk-QR4VDYGK.js";var o,e=class extends l{constructor(){super(...arguments);this.address="";this.isCopied=!1;p(this,o,async()=>{getSelection()?.selectAllChildren(this.querySelector("code")),this.isCopied=await navigator.clipboard?.writeText(this.address).then(()=>!0,()=>!1)})}render(){let s=h.status?.vault?.funding_url?.replaceAll("{address}",this.address);return i`${u(this.address,t("QR code of your address"))}
      <p class="address">
        <code translate="no">${this.address}</code>
        <button @click=${a(this,o)}>${this.isCopied?`\u2713 ${t("Copied")}`:t("Copy")}</button>
      </p>
      ${s?i`<p><a href=${s} target="_blank" rel="noopener noreferrer">${t(d`Get USDC at ${new URL(s).hostname}`)}</a></p>`:""}`}};o=new WeakMap,r([m()],e.prototype,"address",2),r([c()],e.prototype,"isCopied",2),e=r([n("wallet-address")],e);export{e as a};
