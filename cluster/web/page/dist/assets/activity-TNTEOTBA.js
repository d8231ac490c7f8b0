import{E as O,Fb as U,H as G,Kb as q,Lb as B,Mb as H,N as W,Nb as K,T as Y,W as j,Yb as Q,a as r,aa as z,ac as X,d as T,e as C,f as x,g as P,n as R,o as I,oa as F,qa as g,s as _,ta as J}from"./chunk-V7LE6ZEI.js";import{a as m,b as a,c as n,d as w,e as D,g as b,h as o,u as N}from"./chunk-QR4VDYGK.js";var S=864e5,Z={Day:S,Week:7*S,Month:30*S,All:1/0},f,u,h,y,k,tt,$=class extends R{constructor(){super(...arguments);n(this,k);this.range="All";n(this,f,0);n(this,u);n(this,h,new J(async()=>{let t=P();return{now:t,...await _(`/v1/profit?from=${Math.max(0,t-Z[this.range])}`)}}));n(this,y,({kind:t})=>{t!=="order_filled"&&t!=="payout"||(a(this,u)??w(this,u,setTimeout(()=>{w(this,u,void 0),a(this,h).start()},I(F))))})}connectedCallback(){super.connectedCallback(),g.listeners.add(a(this,y)),a(this,h).start()}disconnectedCallback(){super.disconnectedCallback(),g.listeners.delete(a(this,y)),clearTimeout(a(this,u))}render(){return r`<section class="panel profit" aria-label=${o("Realized profit")}>
      ${a(this,h).show(t=>D(this,k,tt).call(this,t),2)}
    </section>`}};f=new WeakMap,u=new WeakMap,h=new WeakMap,y=new WeakMap,k=new WeakSet,tt=function({data:t,now:e}){w(this,f,Math.max(a(this,f),e-(t[0]?.[0]??e)));let l=Number(t[0]?.[1]??0),p=[],E=(d,M)=>p.push([Math.max(d,(p.at(-1)?.[0]??0)+1),M]);for(let[d,M]of t)p.length&&E(d-1,p.at(-1)[1]),E(d,Number(M)-l);return p.length&&E(e,p.at(-1)[1]),r`<div class="bar">
        <h2>${o("Profit from sales and payouts")}</h2>
        ${Q("profit-range",Z,a(this,f),this.range,d=>{this.range=d,a(this,h).start()})}
      </div>
      ${t.length>1?r`<price-chart .scale=${X} .lines=${[{name:o("Profit"),chosen:!0,points:p}]}></price-chart>
              <small>${o("Unlike \u201CProfit\u201D above, this leaves out the shares that you still hold.")}</small>`:r`<small>${o("Profit counts here when you sell shares or they are paid out.")}</small>`}`},m([x()],$.prototype,"range",2),$=m([T("profit-chart")],$);function et({state:s,batch:i,transaction:t,explorer_url:e}){return t?e?r`<a href=${e} title=${t} target="_blank" rel="noopener noreferrer"
        >${o(b`Transaction ${z(t)}`)}</a
      >`:r`${N(b`Transaction ${r`<code translate="no">${t}</code>`}`)}`:r`${s==="posted"||s==="final"?N(b`Settled in batch ${i}.`):o("Not on the chain yet.")}`}var v,V,A,c=class extends R{constructor(){super(...arguments);n(this,v);this.order="";this.logIndex="0";n(this,A,async()=>{let t=a(this,v,V),e=(await _(t).catch(()=>{}))?.data;this.answer={path:t,batches:e&&[...new Map(e.map(l=>[l.batch,l])).values()]}})}render(){if(!g.status?.vault)return r``;let t=this.answer?.path===a(this,v,V)?this.answer:void 0,e=t?.batches?.length&&t.batches.every(({transaction:l})=>l);return r`<small aria-live="polite">
      ${t&&(t.batches?.map(l=>r`${et(l)} `)??o("It cannot be read at the moment."))}
      ${e?"":r`<button class="plain link" @click=${a(this,A)}>${t?o("Check again"):o("Transaction")}</button>`}
    </small>`}};v=new WeakSet,V=function(){return`/v1/orders/${this.order}/settlements?log_index=${this.logIndex}`},A=new WeakMap,m([C()],c.prototype,"order",2),m([C({attribute:"log-index"})],c.prototype,"logIndex",2),m([x()],c.prototype,"answer",2),c=m([T("settlement-link")],c);var rt=s=>U(s,i=>i.kind==="fill"&&i.order_id?`${i.order_id} ${i.time}`:i).map(H);function ot({kind:s,amount:i,agent:t}){if(s==="order_ended")return"";let{text:e}=W(s==="withdrawal"&&Number(i)<0?-Y(-i):i,G);return t?r`${e}<small>${o("agent\u2019s cash")}</small>`:e}function Gt(s,i){let t=K(i,s);return s.length?r`<table class="wide">
      <thead>
        <tr>
          <th>${o("What")}</th>
          <th>${o("Change")}</th>
        </tr>
      </thead>
      <tbody>
        ${rt(s).map(e=>r`<tr>
              <td>
                ${t.has(e)?B(t.get(e)):q(e)}<small>${j(e.time)}</small>${e.kind==="fill"&&!e.agent&&e.order_id?r`<settlement-link order=${e.order_id}></settlement-link>`:""}
              </td>
              <td>${ot(e)}</td>
            </tr>`)}
      </tbody>
    </table>
    <p class="links"><a href="/account">${o("Download the statement on your account\u2019s page")}</a></p>`:r`<p class="empty">
      ${O?o("Nothing yet. Every trade, payout and grant is shown here."):o("Nothing yet. Every trade, payout, deposit and withdrawal is shown here.")}
    </p>`}export{Gt as activityView};
