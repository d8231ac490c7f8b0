import{a as l,d as v,f as b,n as w,qa as R,s as k,ta as x}from"./chunk-V7LE6ZEI.js";import{a as u,b as m,c as p,e as n,h as t,q as $}from"./chunk-QR4VDYGK.js";async function T(){if(!R.session?.account)return"";let{referral_link:i}=await k("/v1/rewards/me");return i&&new URL(i).searchParams.get("ref")||""}var S=i=>i.replace(/[&<>"]/g,c=>`&#${c.charCodeAt(0)};`),d,r,g,f,h,a=class extends w{constructor(){super(...arguments);p(this,r);this.path="";this.name="";this.market=0;this.copied="";p(this,d,new x(T));p(this,h,e=>{let[s,o]=[S(n(this,r,g).call(this,"embed",e)),S(this.name)],y=`<iframe src="${s}" title="${o}" width="400" height="220" style="border:0;max-width:100%" loading="lazy"></iframe>`;return l`${n(this,r,f).call(this,"embed-code",t("A live card for your site"),y)}
    ${n(this,r,f).call(this,"overlay-address",t("A transparent overlay for your stream"),n(this,r,g).call(this,"overlay",e))}
    ${e&&l`<small>${t("Both contain your referral link.")}</small>`}`})}firstUpdated(){this.querySelector("dialog").showModal(),m(this,d).start()}render(){return l`<dialog class="panel" aria-labelledby="embed-title" @close=${()=>this.remove()}>
      <div class="stack">
        <h2 id="embed-title">${t("Embed")}</h2>
        ${m(this,d).show(m(this,h),2)}
        <button @click=${()=>this.querySelector("dialog").close()}>${t("Close")}</button>
      </div>
    </dialog>`}};d=new WeakMap,r=new WeakSet,g=function(e,s){let o=new URL(`/${e}${this.path}`,location.origin);return o.search=String(new URLSearchParams({...this.market&&{market:String(this.market)},lang:$,...s&&{ref:s}})),o.href},f=function(e,s,o){return l`<div>
      <label for=${e}>${s}</label>
      <div class="referral-link">
        <input id=${e} type="text" readonly .value=${o} />
        <button @click=${async()=>{this.querySelector(`#${e}`).select(),await navigator.clipboard?.writeText(o).then(()=>this.copied=e,()=>{})}}>${this.copied===e?`\u2713 ${t("Copied")}`:t("Copy")}</button>
      </div>
    </div>`},h=new WeakMap,u([b()],a.prototype,"copied",2),a=u([v("embed-dialog")],a);var B=(i,c,e)=>document.body.append(Object.assign(new a,{path:i,name:c,market:e}));export{a as EmbedDialog,B as offerEmbeds};
