import{a as m}from"./chunk-BOMT2XXO.js";import{c as l}from"./chunk-TDMC75YQ.js";import{a as d,b as n,c as p}from"./chunk-YUGXYYUZ.js";import{a as t,b as i,c as a,i as s,y as c}from"./chunk-5PQNY5ZP.js";var r,e=class extends c{constructor(){super(...arguments);this.address="";this.isCopied=!1;a(this,r,async()=>{getSelection()?.selectAllChildren(this.querySelector("code")),this.isCopied=await navigator.clipboard?.writeText(this.address).then(()=>!0,()=>!1)})}render(){let o=l.status?.vault?.funding_url?.replaceAll("{address}",this.address);return s`${m(this.address,"QR code of your address")}
      <p class="address">
        <code translate="no">${this.address}</code>
        <button @click=${i(this,r)}>${this.isCopied?"\u2713 Copied":"Copy"}</button>
      </p>
      ${o?s`<p><a href=${o} target="_blank" rel="noopener noreferrer">Get USDC at ${new URL(o).hostname}</a></p>`:""}`}};r=new WeakMap,t([n()],e.prototype,"address",2),t([p()],e.prototype,"isCopied",2),e=t([d("wallet-address")],e);export{e as a};
