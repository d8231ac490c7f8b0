import{a as G}from"./chunk-QFI3BSFS.js";import{B as P,E as J,I as j,K as W,L as R,N as Q,T as C,X as U,a as o,ca as X,d as A,e as V,ea as Z,f as E,fa as L,g as B,ha as u,ja as ee,n as M,nb as te,o as H,rb as re,s as O,sb as k,tb as D}from"./chunk-5TSUAID4.js";import{a as f,b as d,c as p,d as S,e as z,g as c,h as t,t as y}from"./chunk-ZPCDXLJK.js";var K=864e5,ae={Day:K,Week:7*K,Month:30*K,All:1/0},b,v,$,_,F,ne,T=class extends M{constructor(){super(...arguments);p(this,F);this.range="All";p(this,b,0);p(this,v);p(this,$,new ee(async()=>{let e=B();return{now:e,...await O(`/v1/profit?from=${Math.max(0,e-ae[this.range])}`)}}));p(this,_,({kind:e})=>{e!=="order_filled"&&e!=="payout"||(d(this,v)??S(this,v,setTimeout(()=>{S(this,v,void 0),d(this,$).start()},H(L))))})}connectedCallback(){super.connectedCallback(),u.listeners.add(d(this,_)),d(this,$).start()}disconnectedCallback(){super.disconnectedCallback(),u.listeners.delete(d(this,_)),clearTimeout(d(this,v))}render(){return o`<section class="panel profit" aria-label=${t("Realized profit")}>
      ${d(this,$).show(e=>z(this,F,ne).call(this,e),2)}
    </section>`}};b=new WeakMap,v=new WeakMap,$=new WeakMap,_=new WeakMap,F=new WeakSet,ne=function({data:e,now:a}){S(this,b,Math.max(d(this,b),a-(e[0]?.[0]??a)));let r=Number(e[0]?.[1]??0),l=[],h=(m,w)=>l.push([Math.max(m,(l.at(-1)?.[0]??0)+1),w]);for(let[m,w]of e)l.length&&h(m-1,l.at(-1)[1]),h(m,Number(w)-r);return l.length&&h(a,l.at(-1)[1]),o`<div class="bar">
        <h2>${t("Profit from sales and payouts")}</h2>
        ${te("profit-range",ae,d(this,b),this.range,m=>{this.range=m,d(this,$).start()})}
      </div>
      ${e.length>1?o`<price-chart .scale=${re} .lines=${[{name:t("Profit"),chosen:!0,points:l}]}></price-chart>`:o`<small>${t("Profit counts here when you sell shares or they are paid out.")}</small>`}`},f([E()],T.prototype,"range",2),T=f([A("profit-chart")],T);function me({state:i,batch:n,transaction:e,explorer_url:a}){return e?a?o`<a href=${a} title=${e} target="_blank" rel="noopener noreferrer"
        >${t(c`Transaction ${C(e)}`)}</a
      >`:o`${y(c`Transaction ${o`<code translate="no">${e}</code>`}`)}`:o`${i==="posted"||i==="final"?y(c`Settled in batch ${n}.`):t("Not on the chain yet.")}`}var N,q,I,g=class extends M{constructor(){super(...arguments);p(this,N);this.order="";this.logIndex="0";p(this,I,async()=>{let e=d(this,N,q),a=(await O(e).catch(()=>{}))?.data;this.answer={path:e,batches:a&&[...new Map(a.map(r=>[r.batch,r])).values()]}})}render(){if(!u.status?.vault)return o``;let e=this.answer?.path===d(this,N,q)?this.answer:void 0,a=e?.batches?.length&&e.batches.every(({transaction:r})=>r);return o`<small aria-live="polite">
      ${e&&(e.batches?.map(r=>o`${me(r)} `)??t("It cannot be read at the moment."))}
      ${a?"":o`<button class="plain link" @click=${d(this,I)}>${e?t("Check again"):t("Transaction")}</button>`}
    </small>`}};N=new WeakSet,q=function(){return`/v1/orders/${this.order}/settlements?log_index=${this.logIndex}`},I=new WeakMap,f([V()],g.prototype,"order",2),f([V({attribute:"log-index"})],g.prototype,"logIndex",2),f([E()],g.prototype,"answer",2),g=f([A("settlement-link")],g);var de=5e3,x=(i,n)=>i.reduce((e,a)=>e+Number(n(a)),0);function le(i){return G(i,n=>n.order_id??n).map(n=>{if(n.length===1)return n[0];let e=x(n,r=>r.shares),a=x(n,r=>Number(r.price)*Number(r.shares))/e;return{...n[0],shares:R(e),price:a.toFixed(3),amount:R(x(n,r=>r.amount))}})}function ce(i,n){let e=({market:a})=>{let r=u.markets.get(a);return r&&r.event_kind!=="independent"?`event ${r.event}`:`market ${a}`};return G(n.slice().reverse(),e).reduce((a,r)=>{let[{market:l,time:h},m]=[r[0],R(x(r,s=>s.amount))],w=a.findLast(s=>["deposit","withdrawal"].includes(s.kind)&&s.amount===m&&s.time>h-de),Y=a.filter(s=>s===w||s.kind==="redeem"&&r.some(se=>se.market===s.market)),ie={kind:"refund",market:l,amount:R(x(Y,s=>s.amount))};return a.flatMap(s=>s===Y[0]?{...s,...ie}:Y.includes(s)?[]:s)},i)}function Ue(i,n){return i.length?o`<table class="wide">
    <thead>
      <tr>
        <th>${t("What")}</th>
        <th>${t("Cash")}</th>
      </tr>
    </thead>
    <tbody>
      ${ce(le(i),n).map(e=>o`<tr>
            <td>
              ${ue(e)}<small>${Q(e.time)}</small>${e.order_id&&o`<settlement-link order=${e.order_id}></settlement-link>`}
            </td>
            <td>${j(e.amount,J).text}</td>
          </tr>`)}
    </tbody>
  </table>`:o`<p class="empty">
      ${P?t("Nothing yet. Every trade, payout and grant is shown here."):t("Nothing yet. Every trade, payout, deposit and withdrawal is shown here.")}
    </p>`}var he={get deposit(){return P?t("Play money"):t("Deposit")},parlay_bet:t("Parlay placed"),parlay_cash_out:t("Parlay cashed out"),refund:t("Refunded"),fee_received:t("Fee received"),transfer:t("Transfer"),split:t("Cash became YES and NO"),merge:t("YES and NO became cash"),convert:t("NO became cash and other answers"),merge_outcomes:t("YES of all answers became cash"),shares_moved:t("Shares moved"),brought_forward:t("From before this history")};function ue({kind:i,side:n,outcome:e,shares:a,price:r,market:l,amount:h}){let m=l?u.markets.get(l):void 0;return i==="withdrawal"?P?t("Taken back by a moderator"):Number(h)>0?t("Withdrawal came back"):u.session?.address?t(c`Withdrawal to ${C(u.session.address)}`):t("Withdrawal"):i==="parlay_payout"?Z(h):i==="redeem"?o`${pe(m,r,a,h)} ${D(m)}`:i==="fill"&&e&&a&&r?o`${n==="buy"?o`${y(c`Bought ${k(m,e,a)} at ${W(r)}`)}`:o`${y(c`Sold ${k(m,e,a)} at ${W(r)}`)}`}
    ${D(m)}`:o`${he[i]??(Number(h)<0?t("Paid"):t("Received"))} ${D(m)}`}function pe(i,n,e,a){let r=X(n);return!r||!e?n?t(c`Paid out at ${W(n)} for ${U(i,"yes")}`):t("Paid out"):Number(a)?o`${y(c`Paid out ${k(i,r,a)}`)}`:o`${y(c`Lost ${k(i,r==="yes"?"no":"yes",e)}`)}`}export{Ue as activityView};
