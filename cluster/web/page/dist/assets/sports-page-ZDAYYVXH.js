import{a as me,b as pe,c as v,d as W,e as z,f as F,g as B,h as de,i as vt,j as ce,k as gt,l as fe,m as $t,n as Re,o as Ee,p as H,q as K,r as Me,s as yt,t as kt}from"./chunk-AFSKCHT3.js";import{A as Ue,Aa as G,Ab as nt,Ba as Oe,Bb as le,Ca as Xe,Cb as at,E as se,Ea as Ze,Eb as lt,F as Je,Fb as mt,Jb as pt,Nb as dt,Pb as ct,Ra as Le,Sb as Te,T as A,Ub as ft,V as Ge,Xa as et,Z as ye,Zb as ut,_ as M,a,aa as We,ba as ze,bb as ne,c as Ve,cc as ht,d as x,da as Fe,db as tt,e as Ye,ea as He,f as ee,fb as st,fc as bt,g as E,ga as re,gb as rt,ha as ke,ic as wt,j as J,jc as Ct,l as je,lc as Ot,m as Qe,mb as ot,mc as Lt,n as I,na as c,nb as it,nc as Tt,pa as oe,pb as ae,qa as ie,ra as we,sa as Ke,sb as k,ta as Ce,tb as D,u as te,wc as Ne,za as qe}from"./chunk-SWLZOS3K.js";import{a as y,b as r,c as d,d as u,e as h,g as R,h as s}from"./chunk-6B5VW6FX.js";var ue=({request:o,payout:n})=>({stake:Number(o.stake),sale:n}),Se=()=>(tt(W())??0)-Number(c.balances?.cash??0),q,N,b,Et,Mt,Nt,St,_e,_t,O=class extends I{constructor(){super(...arguments);d(this,b);this.isDepositing=!1;this.isJoining=!1;this.trouble="";d(this,q,new Tt(this,()=>K("bet")));d(this,N)}open(){r(this,q).open()}willUpdate(e){e.get("offer")&&u(this,N,{offer:e.get("offer"),at:J()}),(Se()<=0||!c.session?.address)&&(this.isDepositing=!1),ae(v())}render(){let[e,{isOpen:t,close:i}]=[Re(this.offer),r(this,q)],m=kt("bet",t?2:3);return a`${t?a`<span class="backdrop" @click=${i}></span>`:""}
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
        ${m||(Ot()?Lt():this.isDepositing?h(this,b,Et).call(this):h(this,b,Mt).call(this,e))}
      </section>`}};q=new WeakMap,N=new WeakMap,b=new WeakSet,Et=function(){let e=Math.ceil(Se());return a`<p><b>${s(R`You need ${se(e)} more.`)}</b></p>
      <button type="button" class="plain link" @click=${()=>this.isDepositing=!1}>
        ${s("Back to your bet")}
      </button>
      <money-panel .needed=${e} .markets=${v().flatMap(t=>k(t)??[])}></money-panel>`},Mt=function(e){let[t,i]=typeof e=="string"?[s("Place parlay")]:h(this,b,St).call(this,e),[m,l]=[c.balances?.cash,typeof e=="string"?e:this.trouble],[p,C]=[fe(this.offer),$t(this.offer,Number(m??0))];return a`<form @submit=${$=>{$.preventDefault(),this.trouble="",i?.().catch(ge=>this.trouble=et(ge))}}>
      <fieldset ?disabled=${this.isJoining||H("bet")}>
        <ul class="legs">
          ${v().map($=>h(this,b,Nt).call(this,$))}
        </ul>
        <p class="bar combined"><b>${s("Combined odds")}</b> <b>${p?M(p):"\u2013"}</b></p>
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
            ><small>${m&&s(R`Cash ${se(m)}`)}</small>
          </div>
          <div class="amount">
            <input
              type="text"
              id="amount"
              inputmode="decimal"
              autocomplete="off"
              .value=${W()}
              @input=${({target:$})=>B($.value)}
            />
            <span class="unit">${wt()}</span>
          </div>
          ${Ct(B,C?()=>B(Ue(C)):void 0)}
        </div>
        <dl class="payout">
          <dt>${s("If all win, you get")}</dt>
          <dd>${typeof e=="string"?"\u2013":Je(e.payout)}</dd>
        </dl>
        <button class="send" ?disabled=${!i}>${t}</button>
        <p class=${l?"":"note"} role="status">
          ${ne(l||s("If one pick loses, you lose this amount. A cancelled match drops out, and the rest still count."))}
        </p>
      </fieldset>
    </form>`},Nt=function(e){let t=pe(this.offer,e);return a`<li>
      <p><b>${D(e)}</b><small>${k(e)?.event_name}</small></p>
      ${t?a`<b>${M(t.price)}</b>`:a`<b class="down">${s("No price")}</b>`}
      <button type="button" aria-label=${s(R`Remove ${D(e)}`)} @click=${()=>de([e])}>✕</button>
    </li>`},St=function(e){let{session:t,status:i}=c;return H("bet")?[s("Sending\u2026")]:this.isJoining?[s("Getting play money\u2026")]:c.stream.state!=="live"?[s("Waiting for live prices")]:!i||c.isAccountUnknown||!v().every(k)?[s("One moment\u2026")]:c.hasLostLogin?[s("Log in to trade"),()=>Ne(this)]:Le()||Te()?[s("Place parlay with play money"),()=>h(this,b,_t).call(this,h(this,b,_e).call(this,e))]:t?.address?Ke(Ce())?[s("You can only sell")]:Se()>0?i.vault?[s("Deposit cash to trade"),async()=>this.isDepositing=!0]:[s("Not enough cash")]:Ce()===we?[s("Read the terms to trade"),()=>Me(we,ue(e))]:st()?.required&&!rt()?[s("Set a limit to trade"),()=>Me("approval_missing",ue(e))]:[s(R`Place parlay for ${se(e.request.stake)}`),()=>Rt(h(this,b,_e).call(this,e))]:[s("Connect a wallet to trade"),()=>Ne(this)]},_e=function(e){let t=r(this,N)&&J()-r(this,N).at<ht&&Re(r(this,N).offer);return typeof t=="object"&&t.payout>e.payout?t:e},_t=async function(e){let t=J();this.isJoining=!0;try{if(!Te())await ot(Le(),ue(e));else if(!await(await ft()).joinAtOnce())return;this.isConnected&&J()-t<ut?await Rt(e):this.trouble=s("You have joined, but prices may have moved meanwhile.")}finally{this.isJoining=!1}},y([Ye({attribute:!1})],O.prototype,"offer",2),y([ee()],O.prototype,"isDepositing",2),y([ee()],O.prototype,"isJoining",2),y([ee()],O.prototype,"trouble",2),O=y([x("parlay-slip")],O);var Rt=o=>yt("bet","/v1/parlays",o.request,o.request.legs,ue(o));var he=class{constructor(n,e){this.listeners=e;n.addController(this)}#s;#t;#r=!1;#o;#e=new ie(()=>te(`/v1/events/${this.#t}`,this.#r?0:2));#i=()=>{this.#r=!0,this.#t&&this.#e.start()};hostConnected(){addEventListener("texts-changed",this.#i)}hostDisconnected(){removeEventListener("texts-changed",this.#i),this.follow(void 0)}follow(n){n?.market!==this.#s&&(this.#o?.(),[this.#s,this.#o]=[n?.market,n&&c.followBook(n.market)]);let e=n&&(this.#n(n)?this.#e.value.id:k(n)?.event);e!==this.#t&&([this.#t,this.#e.value]=[e,void 0],e&&this.#e.start())}#n({market:n}){return!!this.#e.value?.markets.some(({id:e})=>e===n)}waitingView(){return this.#e.show(()=>oe(3),3)}view(n){let e=this.#e.current();if(!e||!this.#n(n))return;let t=e.markets.map(p=>c.fresh(p)),{sent:i,left:m,pick:l}=this.listeners;return a`<order-ticket
      .market=${t.find(({id:p})=>p===n.market)}
      .outcome=${n.outcome}
      .lastEdit=${lt(e)}
      .results=${le(e.name,t)}
      .slip=${{amount:W(),enter:B,sent:()=>i(n),left:m}}
      @pick=${({detail:p})=>l(p)}
    ></order-ticket>`}};var w,g,X,P,V,f,S,Ae,xt,De,be=class extends I{constructor(){super(...arguments);d(this,f);d(this,w);d(this,g,!1);d(this,X,!1);d(this,P);d(this,V,new he(this,{sent:e=>{u(this,w,e),F([])},left:()=>{u(this,w,void 0),je()},pick:e=>{u(this,w,void 0),F([e])}}))}get choices(){return ce()}toggle(e,t,i){if(K("bet"),u(this,w,void 0),z(e))return de([e]);let m=C=>!!c.status?.parlays&&(C?.starts_at??1/0)>E(),[l,p]=v();if(l&&(p||m(k(l))&&m(t)))return vt(e,i);u(this,g,!m(t)),F([e])}willUpdate(){this.hasUpdated||u(this,g,gt()),u(this,X,!!this.querySelector(".ticket[data-open]")),ae(r(this,f,S)),r(this,V).follow(r(this,f,Ae)?void 0:r(this,f,S)[0])}updated(){let e=this.querySelector("order-ticket, parlay-slip");u(this,g,r(this,f,S).length>0&&(r(this,g)||r(this,X)&&e!==r(this,P))),u(this,P,e),!(!e||!r(this,g))&&(u(this,g,!1),e.updateComplete.then(()=>e.open()))}render(){let[e]=r(this,f,S);if(r(this,f,Ae))return h(this,f,xt).call(this);if(!e)return Ie(a`<p class="soft">
          ${c.status?.parlays?s("Pick a result to bet on it. Picks from several matches make a parlay."):s("Pick a result to bet on it.")}
        </p>`);let t=k(e);return a`${r(this,V).view(e)??Ie(r(this,V).waitingView())}
    ${h(this,f,De).call(this,`${s("Your bet")}: ${D(e)}`,t?re(c.fresh(t),e.outcome):"")}`}};w=new WeakMap,g=new WeakMap,X=new WeakMap,P=new WeakMap,V=new WeakMap,f=new WeakSet,S=function(){return r(this,w)?[r(this,w)]:v()},Ae=function(){return r(this,f,S).length>1||!!Ee("bet")},xt=function(){let e=me(!0),t=e.value&&fe(e.value),i=Ee("bet")?.report?.title??`${s("Your parlay")} (${r(this,f,S).length})`;return a`${e.value?a`<parlay-slip .offer=${e.value}></parlay-slip>`:Ie(e.show(()=>oe(3),3))}
    ${h(this,f,De).call(this,i,t?M(t):"")}`},De=function(e,t){let i=()=>{u(this,g,!0),this.requestUpdate()},m=()=>{K("bet"),F([])};return a`<div class="buy">
      <button class="main" aria-busy=${r(this,g)&&!r(this,P)} @click=${i}>
        <span>${e}</span> <b>${t}</b>
      </button>
      <button @click=${m}>${s("Clear")}</button>
    </div>`},be=y([x("bet-slip")],be);var Ie=o=>a`<section class="ticket" aria-label=${s("Your bet")}>
    <h2>${s("Your bet")}</h2>
    ${o}
  </section>`;var Yt=30,It=3e4;function jt(){return`sports=true&sort=starts${G("league")&&`&category=${encodeURIComponent(G("league"))}`}&limit=${Yt}`}var Pe=o=>o.match_markets?.length?o.match_markets:o.markets,Y=o=>o.markets[0]?.starts_at??1/0,Be=o=>!!o.markets[0]?.postponed,Qt=o=>o.market_count===Pe(o).length&&(o.market_count===1||o.markets[0].event_kind!=="independent");function Ut(o){let n=Pe(o).map(t=>c.fresh(t)),[e]=n;return le(o.name,n)??(n.length===1?["yes","no"].map(t=>({name:ze(e,t),market:e,outcome:t,look:t})):n.map((t,i)=>({name:Fe(t),market:t,outcome:"yes",look:`answer-${i+1}`})))}function Jt(o,n){if(v().length<2)return re(o,n);let e=me(!0).value,t=pe(e,{market:o.id,outcome:n});return t?M(t.price):e?a`<small>${s("No parlay")}</small>`:"\u2013"}function Gt(o){let n=new Date(E());return A(o)===A(n.getTime())?s("Today"):A(o)===A(n.setDate(n.getDate()+1))?s("Tomorrow"):A(o)}var Z,L,j,Q,T,At,_,Dt,Bt,ve=class extends I{constructor(){super(...arguments);d(this,T);d(this,Z);d(this,L,new dt(jt,({id:e})=>e));d(this,j,new ie(async()=>(await te("/v1/categories",30)).data.filter(({matches:e})=>e)));d(this,Q,()=>{qe()[0]==="sports"&&r(this,L).open()});d(this,_,new WeakMap)}connectedCallback(){super.connectedCallback(),addEventListener("routed",r(this,Q)),r(this,Q).call(this),r(this,j).start(),u(this,Z,setInterval(()=>h(this,T,At).call(this),It))}disconnectedCallback(){super.disconnectedCallback(),removeEventListener("routed",r(this,Q)),clearInterval(r(this,Z))}render(){Ze(s("Sports"));let e=[...(r(this,j).current()??[]).map(({name:i})=>i),G("league")].filter(Boolean),t={"":s("All"),...Object.fromEntries(e.map(i=>[i,ye(i)]))};return a`<div class="split sports">
      <div>
        <div class="bar odds">
          <h1>${s("Sports")}</h1>
          ${We()}
        </div>
        ${e.length>1?a`<div class="scroll" tabindex="-1">
                ${pt("league",s("League"),t,G("league"),i=>Xe({league:i}))}
              </div>`:""}
        ${r(this,L).cards.show(i=>h(this,T,Dt).call(this,i),8)}
      </div>
      <bet-slip></bet-slip>
    </div>`}};Z=new WeakMap,L=new WeakMap,j=new WeakMap,Q=new WeakMap,T=new WeakSet,At=function(){document.hidden||mt()&&r(this,L).cards.value?.data.length||(r(this,L).cards.refresh(),r(this,j).refresh())},_=new WeakMap,Dt=function(e){if(!e.data.length)return a`<div class="empty panel">
        <h2>${s("No matches are on offer at the moment.")}</h2>
        <p><a href="/">${s("All events")}</a></p>
      </div>`;let t=l=>Be(l)?s("Postponed"):(r(this,_).has(l)||r(this,_).set(l,Y(l)<=E()),r(this,_).get(l)?s("Live"):Gt(Y(l))),i=l=>[t(l),ye(l.category)].filter(Boolean).join(" \xB7 "),m=e.data.filter(l=>Y(l)<1/0).sort((l,p)=>Number(Be(l))-Number(Be(p)));return a`${bt(m,i).map(l=>a`<section>
          <h2 class=${r(this,_).get(l[0])?"on-air":""}>${i(l[0])}</h2>
          <ul class="matches">
            ${it(l,({id:p})=>p,p=>h(this,T,Bt).call(this,p))}
          </ul>
        </section>`)}
    ${r(this,L).moreView(e)}`},Bt=function(e){let t=Ut(e),i=Y(e)<=E(),m=i?nt(e.id):void 0,l=m&&m.home_score!==null&&`${m.home_score} \u2013 ${m.away_score}`;!i&&Y(e)<E()+It&&Qe(1e3);let p=({name:C,market:U,outcome:$,look:ge})=>{let $e={market:U.id,outcome:$},Pt=()=>this.querySelector("bet-slip").toggle($e,U,[...Pe(e),...e.lines].map(({id:Vt})=>Vt));return a`<button
        class="button ${ge}"
        aria-pressed=${z($e)}
        ?disabled=${ke(U)&&!z($e)||H("bet")}
        @click=${Pt}
      >
        <span>${C}</span> <b class="live">${Jt(U,$)}</b>
      </button>`};return a`<li>
      <header>
        <h3><a href=${Oe(e.slug)}>${ne(He(e))}</a></h3>
        <p>
          ${l?a`<b class="live">${l}</b>`:""}
          ${i||ke(t[0].market)?at(t[0].market,m):Ge(Y(e))}
        </p>
      </header>
      <div>
        <div class="picks">
          ${Qt(e)?t.map(p):a`<a class="button" href=${Oe(e.slug)}>${s(R`Show all ${e.market_count} bets`)}</a>`}
        </div>
        ${ct(e.lines.map(C=>c.fresh(C)),p)}
      </div>
    </li>`},ve=y([x("sports-page")],ve);export{ve as SportsPage};
