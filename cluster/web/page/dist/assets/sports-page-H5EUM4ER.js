import{a as B,b as z,c as v,d as F,e as H,f as K,g as P,h as q,i as $t,j as ce,k as yt,l as ue,m as kt,n as Ee,o as Me,p as X,q as Z,r as Ne,s as wt,t as Ct}from"./chunk-T74LWR5Y.js";import{$a as st,$b as ft,C as Ue,Ca as Ze,Da as W,Ea as Le,Fa as et,Fb as at,G as ye,Gc as xe,H as Je,Ha as tt,I as Ge,Ob as lt,Pb as de,Qb as mt,R as We,Rb as pt,Tb as dt,Ub as ct,Va as Te,X as _,Xb as ut,Z as ze,a,ba as ke,bc as ht,c as Ve,ca as N,cc as Re,d as A,e as Ye,ea as Fe,ec as bt,f as re,fa as He,fb as me,g as M,ga as Ke,ha as qe,j as G,jc as vt,l as je,la as ne,lb as ot,m as Qe,ma as we,mb as rt,n as S,oc as gt,qa as d,sa as ae,sb as it,sc as Ot,ta as le,tb as nt,tc as Lt,u as ie,ua as Ce,ub as pe,va as Xe,vc as Tt,wa as Oe,wc as Rt,xb as k,xc as Et,yb as D}from"./chunk-V7LE6ZEI.js";import{a as y,b as o,c,d as f,e as h,g as E,h as s}from"./chunk-QR4VDYGK.js";var fe=({request:r,payout:n})=>({stake:Number(r.stake),sale:n}),Ie=()=>(We(F())??0)-Number(d.balances?.cash??0),ee,x,b,Nt,xt,It,At,Ae,St,O=class extends S{constructor(){super(...arguments);c(this,b);this.isDepositing=!1;this.isJoining=!1;this.trouble="";c(this,ee,new Et(this,()=>Z("bet")));c(this,x)}open(){o(this,ee).open()}willUpdate(e){e.get("offer")&&f(this,x,{offer:e.get("offer"),at:G()}),(Ie()<=0||!d.session?.address)&&(this.isDepositing=!1),pe(v())}render(){let[e,{isOpen:t,close:i}]=[Ee(this.offer),o(this,ee)],m=Ct("bet",t?2:3);return a`${t?a`<span class="backdrop" @click=${i}></span>`:""}
      <section
        class="ticket slip"
        id="ticket"
        tabindex="-1"
        aria-label=${s("Your parlay")}
        ?data-open=${t}
        ?data-answer=${!!m}
      >
        <div class="bar">
          <h2 aria-level=${t?1:Ve}>${s("Your parlay")}</h2>
          <button type="button" class="close" aria-label=${s("Close")} @click=${i}>✕</button>
        </div>
        ${m||(Tt()?Rt():this.isDepositing?h(this,b,Nt).call(this):h(this,b,xt).call(this,e))}
      </section>`}};ee=new WeakMap,x=new WeakMap,b=new WeakSet,Nt=function(){let e=Math.ceil(Ie());return a`<p><b>${s(E`You need ${ye(e)} more.`)}</b></p>
      <button type="button" class="plain link" @click=${()=>this.isDepositing=!1}>
        ${s("Back to your bet")}
      </button>
      <money-panel .needed=${e} .markets=${v().flatMap(t=>k(t)??[])}></money-panel>`},xt=function(e){let[t,i]=typeof e=="string"?[s("Place parlay")]:h(this,b,At).call(this,e),[m,l]=[d.balances?.cash,typeof e=="string"?e:this.trouble],[p,C]=[ue(this.offer),kt(this.offer,Number(m??0))];return a`<form @submit=${$=>{$.preventDefault(),this.trouble="",i?.().catch($e=>this.trouble=st($e))}}>
      <fieldset ?disabled=${this.isJoining||X("bet")}>
        <ul class="legs">
          ${v().map($=>h(this,b,It).call(this,$))}
        </ul>
        <p class="bar combined"><b>${s("Combined odds")}</b> <b>${p?N(p):"\u2013"}</b></p>
        ${v().some($=>k($)?.line)?a`<small>${s("If one of these lines moves, you can no longer cash out this parlay.")}</small>`:""}
        <div class="links own-odds">
          <span>${s("A parlay has its own odds, which differ from those of single bets.")}</span>
          <share-button
            .name=${v().map(D).join(" + ")}
            .path=${`/sports?legs=${ce().legs}`}
          ></share-button>
        </div>
        <div>
          <div class="bar">
            <label for="amount"><b>${s("Amount")}</b></label
            ><small>${m&&s(E`Cash ${Ge(m)}`)}</small>
          </div>
          <div class="amount">
            <input
              type="text"
              id="amount"
              inputmode="decimal"
              autocomplete="off"
              .value=${F()}
              @input=${({target:$})=>P($.value)}
            />
            <span class="unit">${Ot()}</span>
          </div>
          ${Lt(P,C?()=>P(Ue(C)):void 0)}
        </div>
        <dl class="payout">
          <dt>${s("If all win, you get")}</dt>
          <dd>${typeof e=="string"?"\u2013":Je(e.payout)}</dd>
        </dl>
        <button class="send" ?disabled=${!i}>${t}</button>
        <p class=${l?"":"note"} role="status">
          ${me(l||s("If one pick loses, you lose this amount. A cancelled match drops out, and the rest still count."))}
        </p>
      </fieldset>
    </form>`},It=function(e){let t=z(this.offer,e);return a`<li>
      <p><b>${D(e)}</b><small>${k(e)?.event_name}</small></p>
      ${t?a`<b>${N(t.price)}</b>`:a`<b class="down">${s("No price")}</b>`}
      <button type="button" aria-label=${s(E`Remove ${D(e)}`)} @click=${()=>q([e])}>✕</button>
    </li>`},At=function(e){let{session:t,status:i}=d;return X("bet")?[s("Sending\u2026")]:this.isJoining?[s("Getting play money\u2026")]:d.stream.state!=="live"?[s("Waiting for live prices")]:!i||d.isAccountUnknown||!v().every(k)?[s("One moment\u2026")]:d.hasLostLogin?[s("Log in to trade"),()=>xe(this)]:Te()||Re()?[s("Place parlay with play money"),()=>h(this,b,St).call(this,h(this,b,Ae).call(this,e))]:t?.address?Xe(Oe())?[s("You can only sell")]:Ie()>0?i.vault?[s("Deposit cash to trade"),async()=>this.isDepositing=!0]:[s("Not enough cash")]:Oe()===Ce?[s("Read the terms to trade"),()=>Ne(Ce,fe(e))]:ot()?.required&&!rt()?[s("Set a limit to trade"),()=>Ne("approval_missing",fe(e))]:[s(E`Place parlay for ${ye(e.request.stake)}`),()=>Mt(h(this,b,Ae).call(this,e))]:[s("Connect a wallet to trade"),()=>xe(this)]},Ae=function(e){let t=o(this,x)&&G()-o(this,x).at<gt&&Ee(o(this,x).offer);return typeof t=="object"&&t.payout>e.payout?t:e},St=async function(e){let t=G();this.isJoining=!0;try{if(!Re())await it(Te(),fe(e));else if(!await(await bt()).joinAtOnce())return;this.isConnected&&G()-t<vt?await Mt(e):this.trouble=s("You have joined, but prices may have moved meanwhile.")}finally{this.isJoining=!1}},y([Ye({attribute:!1})],O.prototype,"offer",2),y([re()],O.prototype,"isDepositing",2),y([re()],O.prototype,"isJoining",2),y([re()],O.prototype,"trouble",2),O=y([A("parlay-slip")],O);var Mt=r=>wt("bet","/v1/parlays",r.request,r.request.legs,fe(r));var he=class{constructor(n,e){this.listeners=e;n.addController(this)}#s;#t;#o=!1;#r;#e=new le(()=>ie(`/v1/events/${this.#t}`,this.#o?0:2));#i=()=>{this.#o=!0,this.#t&&this.#e.start()};hostConnected(){addEventListener("texts-changed",this.#i)}hostDisconnected(){removeEventListener("texts-changed",this.#i),this.follow(void 0)}follow(n){n?.market!==this.#s&&(this.#r?.(),[this.#s,this.#r]=[n?.market,n&&d.followBook(n.market)]);let e=n&&(this.#n(n)?this.#e.value.id:k(n)?.event);e!==this.#t&&([this.#t,this.#e.value]=[e,void 0],e&&this.#e.start())}#n({market:n}){return!!this.#e.value?.markets.some(({id:e})=>e===n)}waitingView(){return this.#e.show(()=>ae(3),3)}view(n){let e=this.#e.current();if(!e||!this.#n(n))return;let t=e.markets.map(p=>d.fresh(p)),{sent:i,left:m,pick:l}=this.listeners;return a`<order-ticket
      .market=${t.find(({id:p})=>p===n.market)}
      .outcome=${n.outcome}
      .lastEdit=${dt(e)}
      .results=${de(e.name,t)}
      .slip=${{amount:F(),enter:P,sent:()=>i(n),left:m}}
      @pick=${({detail:p})=>l(p)}
    ></order-ticket>`}};var w,g,te,V,Y,u,L,_e,_t,De,be=class extends S{constructor(){super(...arguments);c(this,u);c(this,w);c(this,g,!1);c(this,te,!1);c(this,V);c(this,Y,new he(this,{sent:e=>{f(this,w,e),K([])},left:()=>{f(this,w,void 0),je()},pick:e=>{f(this,w,void 0),K([e])}}))}get choices(){return ce()}toggle(e,t,i){if(Z("bet"),f(this,w,void 0),H(e))return q([e]);let m=C=>!!d.status?.parlays&&(C?.starts_at??1/0)>M(),[l,p]=v();if(l&&(p||m(k(l))&&m(t)))return $t(e,i);f(this,g,!m(t)),K([e])}willUpdate(){this.hasUpdated||f(this,g,yt()),f(this,te,!!this.querySelector(".ticket[data-open]")),pe(o(this,u,L)),o(this,Y).follow(o(this,u,_e)?void 0:o(this,u,L)[0])}updated(){let e=this.querySelector("order-ticket, parlay-slip");f(this,g,o(this,u,L).length>0&&(o(this,g)||o(this,te)&&e!==o(this,V))),f(this,V,e),!(!e||!o(this,g))&&(f(this,g,!1),e.updateComplete.then(()=>e.open()))}render(){let[e]=o(this,u,L),t=o(this,u,L).filter(({market:m})=>d.unknownMarkets.has(m));if(t.length)return Qt(t);if(o(this,u,_e))return h(this,u,_t).call(this);if(!e)return ve(a`<p class="soft">
          ${d.status?.parlays?s("Pick a result to bet on it. Picks from several matches make a parlay."):s("Pick a result to bet on it.")}
        </p>`);let i=k(e);return a`${o(this,Y).view(e)??ve(o(this,Y).waitingView())}
    ${h(this,u,De).call(this,`${s("Your bet")}: ${D(e)}`,i?ne(d.fresh(i),e.outcome):"")}`}};w=new WeakMap,g=new WeakMap,te=new WeakMap,V=new WeakMap,Y=new WeakMap,u=new WeakSet,L=function(){return o(this,w)?[o(this,w)]:v()},_e=function(){return o(this,u,L).length>1||!!Me("bet")},_t=function(){let e=B(!0),t=e.value&&ue(e.value),i=Me("bet")?.report?.title??`${s("Your parlay")} (${o(this,u,L).length})`;return a`${e.value?a`<parlay-slip .offer=${e.value}></parlay-slip>`:ve(e.show(()=>ae(3),3))}
    ${h(this,u,De).call(this,i,t?N(t):"")}`},De=function(e,t){let i=()=>{f(this,g,!0),this.requestUpdate()},m=()=>{Z("bet"),K([])};return a`<div class="buy">
      <button class="main" aria-busy=${o(this,g)&&!o(this,V)} @click=${i}>
        <span>${e}</span> <b>${t}</b>
      </button>
      <button @click=${m}>${s("Clear")}</button>
    </div>`},be=y([A("bet-slip")],be);function Qt(r){let n=a`<p class="warning" role="alert">${s("The bet in this link does not exist.")}</p>
    <button @click=${()=>q(r)}>${s("Remove")}</button>`;return a`${ve(n)}
    <div class="buy">${n}</div>`}var ve=r=>a`<section class="ticket" aria-label=${s("Your bet")}>
    <h2>${s("Your bet")}</h2>
    ${r}
  </section>`;var Ut=30,Dt=3e4;function Jt(){return`sports=true&sort=starts${W("league")&&`&category=${encodeURIComponent(W("league"))}`}&limit=${Ut}`}var Pe=r=>r.match_markets?.length?r.match_markets:r.markets,j=r=>r.markets[0]?.starts_at??1/0,Be=r=>!!r.markets[0]?.postponed,Gt=r=>r.market_count===Pe(r).length&&(r.market_count===1||r.markets[0].event_kind!=="independent");function Wt(r){let n=Pe(r).map(t=>d.fresh(t)),[e]=n;return de(r.name,n)??(n.length===1?["yes","no"].map(t=>({name:He(e,t),market:e,outcome:t,look:t})):n.map((t,i)=>({name:Ke(t),market:t,outcome:"yes",look:`answer-${i+1}`})))}function zt(r,n){if(v().length<2)return ne(r,n);let e=B(!0).value,t=z(e,{market:r.id,outcome:n});return t?N(t.price):e?a`<small>${s("No parlay")}</small>`:"\u2013"}var Ft=r=>v().length>1&&!!B(!0).value&&!z(B(!0).value,r);function Ht(r){let n=new Date(M());return _(r)===_(n.getTime())?s("Today"):_(r)===_(n.setDate(n.getDate()+1))?s("Tomorrow"):_(r)}var se,T,Q,U,R,Bt,I,Pt,Vt,ge=class extends S{constructor(){super(...arguments);c(this,R);c(this,se);c(this,T,new ft(Jt,({id:e})=>e));c(this,Q,new le(async()=>(await ie("/v1/categories",30)).data.filter(({matches:e})=>e)));c(this,U,()=>{Ze()[0]==="sports"&&o(this,T).open()});c(this,I,new WeakMap)}connectedCallback(){super.connectedCallback(),addEventListener("routed",o(this,U)),o(this,U).call(this),o(this,Q).start(),f(this,se,setInterval(()=>h(this,R,Bt).call(this),Dt))}disconnectedCallback(){super.disconnectedCallback(),removeEventListener("routed",o(this,U)),clearInterval(o(this,se))}render(){tt(s("Sports"));let e=[...(o(this,Q).current()??[]).map(({name:i})=>i),W("league")].filter(Boolean),t={"":s("All"),...Object.fromEntries(e.map(i=>[i,ke(i)]))};return a`<div class="split sports">
      <div>
        <div class="bar odds">
          <h1>${s("Sports")}</h1>
          ${Fe()}
        </div>
        ${e.length>1?a`<div class="scroll" tabindex="-1">
                ${ut("league",s("League"),t,W("league"),i=>et({league:i}))}
              </div>`:""}
        ${o(this,T).cards.show(i=>h(this,R,Pt).call(this,i),8)}
      </div>
      <bet-slip></bet-slip>
    </div>`}};se=new WeakMap,T=new WeakMap,Q=new WeakMap,U=new WeakMap,R=new WeakSet,Bt=function(){document.hidden||ct()&&o(this,T).cards.value?.data.length||(o(this,T).cards.refresh(),o(this,Q).refresh())},I=new WeakMap,Pt=function(e){if(!e.data.length)return a`<div class="empty panel">
        <h2>${s("No matches are on offer at the moment.")}</h2>
        <p><a href="/">${s("All events")}</a></p>
      </div>`;let t=l=>Be(l)?s("Postponed"):(o(this,I).has(l)||o(this,I).set(l,j(l)<=M()),o(this,I).get(l)?s("Live"):Ht(j(l))),i=l=>[t(l),ke(l.category)].filter(Boolean).join(" \xB7 "),m=e.data.filter(l=>j(l)<1/0).sort((l,p)=>Number(Be(l))-Number(Be(p)));return a`${at(m,i).map(l=>a`<section>
          <h2 class=${o(this,I).get(l[0])?"on-air":""}>${i(l[0])}</h2>
          <ul class="matches">
            ${nt(l,({id:p})=>p,p=>h(this,R,Vt).call(this,p))}
          </ul>
        </section>`)}
    ${o(this,T).moreView(e)}`},Vt=function(e){let t=Wt(e),i=j(e)<=M(),m=i?lt(e.id):void 0,l=mt(t[0].market,m);!i&&j(e)<M()+Dt&&Qe(1e3);let p=({name:C,market:J,outcome:$,look:$e})=>{let oe={market:J.id,outcome:$},Yt=()=>this.querySelector("bet-slip").toggle(oe,J,[...Pe(e),...e.lines].map(({id:jt})=>jt));return a`<button
        class="button ${$e}"
        aria-pressed=${H(oe)}
        ?disabled=${(we(J)||Ft(oe))&&!H(oe)||X("bet")}
        @click=${Yt}
      >
        <span>${C}</span> <b class="live">${zt(J,$)}</b>
      </button>`};return a`<li>
      <header>
        <h3><a href=${Le(e.slug)}>${me(qe(e))}</a></h3>
        <p>
          ${l?a`<b class="live">${l}</b>`:""}
          ${i||we(t[0].market)?pt(t[0].market,m):ze(j(e))}
        </p>
      </header>
      <div>
        <div class="picks">
          ${Gt(e)?t.map(p):a`<a class="button" href=${Le(e.slug)}>${s(E`Show all ${e.market_count} bets`)}</a>`}
        </div>
        ${ht(e.lines.map(C=>d.fresh(C)),p)}
      </div>
    </li>`},ge=y([A("sports-page")],ge);export{ge as SportsPage};
