import{a as F}from"./chunk-QFI3BSFS.js";import{a as ft,b as D,c as S,d as k,e as L,f as _,g as A,h as U,i as V,j as dt,k as x,l as ht,m as bt,n as $t,o as G,p as vt,q as M,r as yt,s as H,t as gt,u as kt}from"./chunk-XVRDY4EM.js";import{Aa as j,C as R,D as Q,Ga as ot,Ha as rt,Ia as it,L as P,Na as nt,Q as tt,Qa as at,Ra as lt,Ya as mt,a as o,ba as d,c as Z,ca as et,d as E,e as q,ea as J,f as g,fa as st,ga as Y,hb as B,j as T,jb as pt,m as C,mb as ct,rb as ut,vb as wt,wb as Ot,xb as W}from"./chunk-FYVAVWCG.js";import{a as f,b,c as v,d as X,e as m,g as y,h as e}from"./chunk-L5WODPR3.js";var Rt=({request:a,payout:p})=>Number(a.stake)+p,z=()=>(P(U())??0)-Number(d.balances?.cash??0),w,$,i,Lt,At,Mt,Nt,K,Et,h=class extends C{constructor(){super(...arguments);v(this,i);this.isDepositing=!1;this.isJoining=!1;this.trouble="";v(this,w,new Ot(this,()=>{}));v(this,$)}get choices(){return bt()}firstUpdated(){$t()&&b(this,w).open()}willUpdate(t){t.get("offer")&&X(this,$,{offer:t.get("offer"),at:T()}),(z()<=0||!d.session?.address)&&(this.isDepositing=!1),S(A())}render(){let[t,{isOpen:s,close:n}]=[G(this.offer),b(this,w)],c=kt("bet",s?2:3),r=typeof t=="string"?"":e(y`${R(t.request.stake)} pays ${Q(t.payout)}`);return o`${s?o`<span class="backdrop" @click=${n}></span>`:""}
      <section
        class="ticket slip"
        id="ticket"
        tabindex="-1"
        aria-label=${e("Your parlay")}
        ?data-open=${s}
        ?data-answer=${!!c}
      >
        <div class="bar">
          <h2 aria-level=${s?1:Z}>${e("Your parlay")}</h2>
          <button type="button" class="close" aria-label=${e("Close")} @click=${n}>✕</button>
        </div>
        ${c||(this.isDepositing?m(this,i,Lt).call(this):m(this,i,At).call(this,t))}
      </section>
      <div class="buy">
        <button class="main" @click=${()=>b(this,w).open()}>
          ${vt("bet")?.report?.title??o`<span>${e("Your parlay")} (${A().length})</span> <b>${r}</b>`}
        </button>
      </div>`}};w=new WeakMap,$=new WeakMap,i=new WeakSet,Lt=function(){let t=Math.ceil(z());return o`<p><b>${e(y`You need ${R(t)} more.`)}</b></p>
      <button type="button" class="plain link" @click=${()=>this.isDepositing=!1}>
        ${e("Back to your bet")}
      </button>
      <money-panel .needed=${t}></money-panel>`},At=function(t){let[s,n]=typeof t=="string"?[e("Place parlay")]:m(this,i,Nt).call(this,t),[c,r]=[d.balances?.cash,typeof t=="string"?t:this.trouble];return o`<form @submit=${u=>{u.preventDefault(),this.trouble="",n?.().catch(O=>this.trouble=ot(O))}}>
      <fieldset ?disabled=${this.isJoining||M("bet")}>
        <ul class="legs">
          ${A().map(u=>m(this,i,Mt).call(this,u))}
        </ul>
        <div>
          <div class="bar">
            <label for="amount"><b>${e("Amount")}</b></label
            ><small>${c&&e(y`Cash ${R(c)}`)}</small>
          </div>
          <div class="amount">
            <input
              type="text"
              id="amount"
              inputmode="decimal"
              autocomplete="off"
              .value=${U()}
              @input=${({target:u})=>dt(u.value)}
            />
            <span class="unit">${wt()}</span>
          </div>
        </div>
        <dl class="payout">
          <dt>${e("If all win, you get")}</dt>
          <dd>${typeof t=="string"?"\u2013":Q(t.payout)}</dd>
        </dl>
        <button class="send" ?disabled=${!n}>${s}</button>
        <p class=${r?"":"note"} role="status">
          ${nt(r||e("If one pick loses, you lose this amount. A cancelled match drops out, and the rest still count."))}
        </p>
      </fieldset>
    </form>`},Mt=function(t){let s=D(this.offer,t);return o`<li>
      <p><b>${L(t)}</b><small>${k(t)?.event_name}</small></p>
      ${s?o`<b>${_(s.price)}</b>`:o`<b class="down">${e("No price")}</b>`}
      <button type="button" aria-label=${e(y`Remove ${L(t)}`)} @click=${()=>x([t])}>✕</button>
    </li>`},Nt=function(t){let{session:s,status:n}=d;return M("bet")?[e("Sending\u2026")]:this.isJoining?[e("Getting play money\u2026")]:d.stream.state!=="live"?[e("Waiting for live prices")]:!n||d.isAccountUnknown||!A().every(k)?[e("One moment\u2026")]:d.hasLostLogin?[e("Log in to trade"),()=>W(this)]:j()||B()?[e("Place parlay with play money"),()=>m(this,i,Et).call(this,m(this,i,K).call(this,t))]:s?.address?st(Y())?[e("You can only sell")]:z()>0?n.vault?[e("Deposit cash to trade"),async()=>this.isDepositing=!0]:[e("Not enough cash")]:Y()===J?[e("Read the terms to trade"),()=>H(J,0)]:rt()?.required&&!it()?[e("Set a limit to trade"),()=>H("approval_missing",Rt(t))]:[e(y`Place parlay for ${R(t.request.stake)}`),()=>Tt(m(this,i,K).call(this,t))]:[e("Connect a wallet to trade"),()=>W(this)]},K=function(t){let s=b(this,$)&&T()-b(this,$).at<ut&&G(b(this,$).offer);return typeof s=="object"&&s.payout>t.payout?s:t},Et=async function(t){let s=T();this.isJoining=!0;try{if(!B())await at(j());else if(!await(await pt()).joinAtOnce())return;this.isConnected&&T()-s<ct?await Tt(t):this.trouble=e("You have joined, but prices may have moved meanwhile.")}finally{this.isJoining=!1}},f([q({attribute:!1})],h.prototype,"offer",2),f([g()],h.prototype,"isDepositing",2),f([g()],h.prototype,"isJoining",2),f([g()],h.prototype,"trouble",2),h=f([E("parlay-slip")],h);var Tt=a=>gt("bet","/v1/parlays",a.request,a.request.legs,Rt(a));var Ct=12,I,Dt,N=class extends C{constructor(){super(...arguments);v(this,I);this.shown=Ct}render(){mt(e("Parlay"));let t=ft(!0);return o`<div class="split">
      <div>
        <section>
          <h1>${e("Build a parlay")}</h1>
          <p class="soft">
            ${e("Pick a result in two or more matches. The odds multiply, and every pick must win.")}
          </p>
        </section>
        ${t.show(s=>m(this,I,Dt).call(this,s))}
      </div>
      ${t.value?o`<parlay-slip .offer=${t.value}></parlay-slip>`:""}
    </div>`}};I=new WeakSet,Dt=function(t){let s=F(t.data,({match:r})=>r);if(!s.length)return o`<p class="empty panel">${e("No matches are on offer at the moment.")}</p>`;let n=s.slice(0,this.shown).flat();S(n);let c=F(n,r=>k(r)?.event??-r.match);return o`<ul class="parlays">
        ${lt(c,([r])=>r.market,r=>o`<li class="panel">${xt(t,r)}</li>`)}
      </ul>
      ${s.length>this.shown?o`<button @click=${()=>this.shown+=Ct}>${e("Show more")}</button>`:""}`},f([g()],N.prototype,"shown",2),N=f([E("parlay-page")],N);function xt(a,p){let[t,s]=[k(p[0]),p[0].starts_at];if(!t)return et(2);let n=p.length===1?["yes","no"]:["yes"],c=p.flatMap(l=>n.map(u=>({market:l.market,outcome:u}))),r=(l,u)=>{let O=D(a,l),St=()=>{yt("bet"),V(l)?x([l]):ht(a,l)};return o`<button
      class="button ${p.length===1?l.outcome:`answer-${u+1}`}"
      aria-pressed=${V(l)}
      ?disabled=${!O||M("bet")}
      @click=${St}
    >
      <span>${L(l)}</span> <b>${O?_(O.price):"\u2013"}</b>
    </button>`};return o`<header>
      <h2><a href="/events/${t.event}">${t.event_name}</a></h2>
      <small>${s?tt(s):""}</small>
    </header>
    <div class="picks">${c.map(r)}</div>`}export{N as ParlayPage};
