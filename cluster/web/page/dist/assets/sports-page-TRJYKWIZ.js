import{a as me,b as pe,c as v,d as W,e as z,f as F,g as D,h as de,i as ht,j as ce,k as bt,l as fe,m as vt,n as Te,o as Re,p as H,q as K,r as Ee,s as gt,t as $t}from"./chunk-36OFX4QL.js";import{$ as Je,$a as ae,Aa as qe,Ab as le,Bb as at,Ca as Xe,D as se,Db as nt,E as Qe,Eb as lt,Ib as mt,Mb as pt,Pa as Oe,Qb as Le,S as I,Sb as dt,U as Ue,Va as Ze,Xb as ct,Y as ye,Z as R,a as l,aa as Ge,ac as ft,bb as et,c as Be,ca as We,d as x,da as ze,db as tt,dc as ut,e as Pe,eb as st,f as ee,fa as re,g as T,ga as ke,gc as yt,hc as kt,j as J,jc as wt,kb as rt,kc as Ct,l as Ve,lb as ot,lc as Ot,m as Ye,ma as c,n as A,na as oe,nb as ne,oa as ie,pa as we,qa as Fe,qb as y,ra as Ce,rb as _,t as te,uc as Me,xa as He,ya as G,z as je,za as Ke,zb as it}from"./chunk-ETPKJ6YW.js";import{a as $,b as r,c as d,d as u,e as h,g as U,h as s}from"./chunk-T3U6CBFE.js";var ue=({request:a,payout:i})=>({stake:Number(a.stake),sale:i}),Ne=()=>(et(W())??0)-Number(c.balances?.cash??0),q,E,b,Tt,Rt,Et,Mt,Se,Nt,C=class extends A{constructor(){super(...arguments);d(this,b);this.isDepositing=!1;this.isJoining=!1;this.trouble="";d(this,q,new Ot(this,()=>K("bet")));d(this,E)}open(){r(this,q).open()}willUpdate(e){e.get("offer")&&u(this,E,{offer:e.get("offer"),at:J()}),(Ne()<=0||!c.session?.address)&&(this.isDepositing=!1),ne(v())}render(){let[e,{isOpen:t,close:o}]=[Te(this.offer),r(this,q)],m=$t("bet",t?2:3);return l`${t?l`<span class="backdrop" @click=${o}></span>`:""}
      <section
        class="ticket slip"
        id="ticket"
        tabindex="-1"
        aria-label=${s("Your parlay")}
        ?data-open=${t}
        ?data-answer=${!!m}
      >
        <div class="bar">
          <h2 aria-level=${t?1:Be}>${s("Your parlay")}</h2>
          <button type="button" class="close" aria-label=${s("Close")} @click=${o}>✕</button>
        </div>
        ${m||(wt()?Ct():this.isDepositing?h(this,b,Tt).call(this):h(this,b,Rt).call(this,e))}
      </section>`}};q=new WeakMap,E=new WeakMap,b=new WeakSet,Tt=function(){let e=Math.ceil(Ne());return l`<p><b>${s(U`You need ${se(e)} more.`)}</b></p>
      <button type="button" class="plain link" @click=${()=>this.isDepositing=!1}>
        ${s("Back to your bet")}
      </button>
      <money-panel .needed=${e} .markets=${v().flatMap(t=>y(t)??[])}></money-panel>`},Rt=function(e){let[t,o]=typeof e=="string"?[s("Place parlay")]:h(this,b,Mt).call(this,e),[m,n]=[c.balances?.cash,typeof e=="string"?e:this.trouble],[p,S]=[fe(this.offer),vt(this.offer,Number(m??0))];return l`<form @submit=${w=>{w.preventDefault(),this.trouble="",o?.().catch(ge=>this.trouble=Ze(ge))}}>
      <fieldset ?disabled=${this.isJoining||H("bet")}>
        <ul class="legs">
          ${v().map(w=>h(this,b,Et).call(this,w))}
        </ul>
        <p class="bar combined"><b>${s("Combined odds")}</b> <b>${p?R(p):"\u2013"}</b></p>
        <div class="links own-odds">
          <span>${s("A parlay has its own odds, which differ from those of single bets.")}</span>
          <share-button
            .name=${v().map(_).join(" + ")}
            .path=${`/sports?legs=${ce().legs}`}
          ></share-button>
        </div>
        <div>
          <div class="bar">
            <label for="amount"><b>${s("Amount")}</b></label
            ><small>${m&&s(U`Cash ${se(m)}`)}</small>
          </div>
          <div class="amount">
            <input
              type="text"
              id="amount"
              inputmode="decimal"
              autocomplete="off"
              .value=${W()}
              @input=${({target:w})=>D(w.value)}
            />
            <span class="unit">${yt()}</span>
          </div>
          ${kt(D,S?()=>D(je(S)):void 0)}
        </div>
        <dl class="payout">
          <dt>${s("If all win, you get")}</dt>
          <dd>${typeof e=="string"?"\u2013":Qe(e.payout)}</dd>
        </dl>
        <button class="send" ?disabled=${!o}>${t}</button>
        <p class=${n?"":"note"} role="status">
          ${ae(n||s("If one pick loses, you lose this amount. A cancelled match drops out, and the rest still count."))}
        </p>
      </fieldset>
    </form>`},Et=function(e){let t=pe(this.offer,e);return l`<li>
      <p><b>${_(e)}</b><small>${y(e)?.event_name}</small></p>
      ${t?l`<b>${R(t.price)}</b>`:l`<b class="down">${s("No price")}</b>`}
      <button type="button" aria-label=${s(U`Remove ${_(e)}`)} @click=${()=>de([e])}>✕</button>
    </li>`},Mt=function(e){let{session:t,status:o}=c;return H("bet")?[s("Sending\u2026")]:this.isJoining?[s("Getting play money\u2026")]:c.stream.state!=="live"?[s("Waiting for live prices")]:!o||c.isAccountUnknown||!v().every(y)?[s("One moment\u2026")]:c.hasLostLogin?[s("Log in to trade"),()=>Me(this)]:Oe()||Le()?[s("Place parlay with play money"),()=>h(this,b,Nt).call(this,h(this,b,Se).call(this,e))]:t?.address?Fe(Ce())?[s("You can only sell")]:Ne()>0?o.vault?[s("Deposit cash to trade"),async()=>this.isDepositing=!0]:[s("Not enough cash")]:Ce()===we?[s("Read the terms to trade"),()=>Ee(we,ue(e))]:tt()?.required&&!st()?[s("Set a limit to trade"),()=>Ee("approval_missing",ue(e))]:[s(U`Place parlay for ${se(e.request.stake)}`),()=>Lt(h(this,b,Se).call(this,e))]:[s("Connect a wallet to trade"),()=>Me(this)]},Se=function(e){let t=r(this,E)&&J()-r(this,E).at<ft&&Te(r(this,E).offer);return typeof t=="object"&&t.payout>e.payout?t:e},Nt=async function(e){let t=J();this.isJoining=!0;try{if(!Le())await rt(Oe(),ue(e));else if(!await(await dt()).joinAtOnce())return;this.isConnected&&J()-t<ct?await Lt(e):this.trouble=s("You have joined, but prices may have moved meanwhile.")}finally{this.isJoining=!1}},$([Pe({attribute:!1})],C.prototype,"offer",2),$([ee()],C.prototype,"isDepositing",2),$([ee()],C.prototype,"isJoining",2),$([ee()],C.prototype,"trouble",2),C=$([x("parlay-slip")],C);var Lt=a=>gt("bet","/v1/parlays",a.request,a.request.legs,ue(a));var he=class{constructor(i,e){this.listeners=e;i.addController(this)}#s;#t;#r=!1;#o;#e=new ie(()=>te(`/v1/events/${this.#t}`,this.#r?0:2));#i=()=>{this.#r=!0,this.#t&&this.#e.start()};hostConnected(){addEventListener("texts-changed",this.#i)}hostDisconnected(){removeEventListener("texts-changed",this.#i),this.follow(void 0)}follow(i){i?.market!==this.#s&&(this.#o?.(),[this.#s,this.#o]=[i?.market,i&&c.followBook(i.market)]);let e=i&&(this.#a(i)?this.#e.value.id:y(i)?.event);e!==this.#t&&([this.#t,this.#e.value]=[e,void 0],e&&this.#e.start())}#a({market:i}){return!!this.#e.value?.markets.some(({id:e})=>e===i)}waitingView(){return this.#e.show(()=>oe(3),3)}view(i){let e=this.#e.current();if(!e||!this.#a(i))return;let t=e.markets.map(p=>c.fresh(p)),{sent:o,left:m,pick:n}=this.listeners;return l`<order-ticket
      .market=${t.find(({id:p})=>p===i.market)}
      .outcome=${i.outcome}
      .lastEdit=${nt(e)}
      .results=${le(e.name,t)}
      .slip=${{amount:W(),enter:D,sent:()=>o(i),left:m}}
      @pick=${({detail:p})=>n(p)}
    ></order-ticket>`}};var k,g,X,B,P,f,M,Ie,St,_e,be=class extends A{constructor(){super(...arguments);d(this,f);d(this,k);d(this,g,!1);d(this,X,!1);d(this,B);d(this,P,new he(this,{sent:e=>{u(this,k,e),F([])},left:()=>{u(this,k,void 0),Ve()},pick:e=>{u(this,k,void 0),F([e])}}))}get choices(){return ce()}toggle(e,t,o){if(K("bet"),u(this,k,void 0),z(e))return de([e]);let m=S=>!!c.status?.parlays&&(S?.starts_at??1/0)>T(),[n,p]=v();if(n&&(p||m(y(n))&&m(t)))return ht(e,o);u(this,g,!m(t)),F([e])}willUpdate(){this.hasUpdated||u(this,g,bt()),u(this,X,!!this.querySelector(".ticket[data-open]")),ne(r(this,f,M)),r(this,P).follow(r(this,f,Ie)?void 0:r(this,f,M)[0])}updated(){let e=this.querySelector("order-ticket, parlay-slip");u(this,g,r(this,f,M).length>0&&(r(this,g)||r(this,X)&&e!==r(this,B))),u(this,B,e),!(!e||!r(this,g))&&(u(this,g,!1),e.updateComplete.then(()=>e.open()))}render(){let[e]=r(this,f,M);if(r(this,f,Ie))return h(this,f,St).call(this);if(!e)return Ae(l`<p class="soft">
          ${c.status?.parlays?s("Pick a result to bet on it. Picks from several matches make a parlay."):s("Pick a result to bet on it.")}
        </p>`);let t=y(e);return l`${r(this,P).view(e)??Ae(r(this,P).waitingView())}
    ${h(this,f,_e).call(this,`${s("Your bet")}: ${_(e)}`,t?re(c.fresh(t),e.outcome):"")}`}};k=new WeakMap,g=new WeakMap,X=new WeakMap,B=new WeakMap,P=new WeakMap,f=new WeakSet,M=function(){return r(this,k)?[r(this,k)]:v()},Ie=function(){return r(this,f,M).length>1||!!Re("bet")},St=function(){let e=me(!0),t=e.value&&fe(e.value),o=Re("bet")?.report?.title??`${s("Your parlay")} (${r(this,f,M).length})`;return l`${e.value?l`<parlay-slip .offer=${e.value}></parlay-slip>`:Ae(e.show(()=>oe(3),3))}
    ${h(this,f,_e).call(this,o,t?R(t):"")}`},_e=function(e,t){let o=()=>{u(this,g,!0),this.requestUpdate()},m=()=>{K("bet"),F([])};return l`<div class="buy">
      <button class="main" aria-busy=${r(this,g)&&!r(this,B)} @click=${o}>
        <span>${e}</span> <b>${t}</b>
      </button>
      <button @click=${m}>${s("Clear")}</button>
    </div>`},be=$([x("bet-slip")],be);var Ae=a=>l`<section class="ticket" aria-label=${s("Your bet")}>
    <h2>${s("Your bet")}</h2>
    ${a}
  </section>`;var Vt=30,xt=3e4;function Yt(){return`sports=true&sort=starts${G("league")&&`&category=${encodeURIComponent(G("league"))}`}&limit=${Vt}`}var At=a=>a.match_markets?.length?a.match_markets:a.markets,V=a=>a.markets[0]?.starts_at??1/0,De=a=>!!a.markets[0]?.postponed;function jt(a){let i=At(a).map(t=>c.fresh(t)),[e]=i;return le(a.name,i)??(i.length===1?["yes","no"].map(t=>({name:Ge(e,t),market:e,outcome:t,look:t})):i.map((t,o)=>({name:We(t),market:t,outcome:"yes",look:`answer-${o+1}`})))}function Qt(a,i){if(v().length<2)return re(a,i);let e=me(!0).value,t=pe(e,{market:a.id,outcome:i});return t?R(t.price):e?l`<small>${s("No parlay")}</small>`:"\u2013"}function Ut(a){let i=new Date(T());return I(a)===I(i.getTime())?s("Today"):I(a)===I(i.setDate(i.getDate()+1))?s("Tomorrow"):I(a)}var Z,O,Y,j,L,It,N,_t,Dt,ve=class extends A{constructor(){super(...arguments);d(this,L);d(this,Z);d(this,O,new pt(Yt,({id:e})=>e));d(this,Y,new ie(async()=>(await te("/v1/categories",30)).data.filter(({matches:e})=>e)));d(this,j,()=>{He()[0]==="sports"&&r(this,O).open()});d(this,N,new WeakMap)}connectedCallback(){super.connectedCallback(),addEventListener("routed",r(this,j)),r(this,j).call(this),r(this,Y).start(),u(this,Z,setInterval(()=>h(this,L,It).call(this),xt))}disconnectedCallback(){super.disconnectedCallback(),removeEventListener("routed",r(this,j)),clearInterval(r(this,Z))}render(){Xe(s("Sports"));let e=[...(r(this,Y).current()??[]).map(({name:o})=>o),G("league")].filter(Boolean),t={"":s("All"),...Object.fromEntries(e.map(o=>[o,ye(o)]))};return l`<div class="split sports">
      <div>
        <div class="bar odds">
          <h1>${s("Sports")}</h1>
          ${Je()}
        </div>
        ${e.length>1?l`<div class="scroll" tabindex="-1">
                ${mt("league",s("League"),t,G("league"),o=>qe({league:o}))}
              </div>`:""}
        ${r(this,O).cards.show(o=>h(this,L,_t).call(this,o),8)}
      </div>
      <bet-slip></bet-slip>
    </div>`}};Z=new WeakMap,O=new WeakMap,Y=new WeakMap,j=new WeakMap,L=new WeakSet,It=function(){document.hidden||lt()&&r(this,O).cards.value?.data.length||(r(this,O).cards.refresh(),r(this,Y).refresh())},N=new WeakMap,_t=function(e){if(!e.data.length)return l`<div class="empty panel">
        <h2>${s("No matches are on offer at the moment.")}</h2>
        <p><a href="/">${s("All events")}</a></p>
      </div>`;let t=n=>De(n)?s("Postponed"):(r(this,N).has(n)||r(this,N).set(n,V(n)<=T()),r(this,N).get(n)?s("Live"):Ut(V(n))),o=n=>[t(n),ye(n.category)].filter(Boolean).join(" \xB7 "),m=e.data.filter(n=>V(n)<1/0).sort((n,p)=>Number(De(n))-Number(De(p)));return l`${ut(m,o).map(n=>l`<section>
          <h2 class=${r(this,N).get(n[0])?"on-air":""}>${o(n[0])}</h2>
          <ul class="matches">
            ${ot(n,({id:p})=>p,p=>h(this,L,Dt).call(this,p))}
          </ul>
        </section>`)}
    ${r(this,O).moreView(e)}`},Dt=function(e){let t=jt(e),o=V(e)<=T(),m=o?it(e.id):void 0,n=m&&m.home_score!==null&&`${m.home_score} \u2013 ${m.away_score}`;!o&&V(e)<T()+xt&&Ye(1e3);let p=({name:S,market:Q,outcome:w,look:ge})=>{let $e={market:Q.id,outcome:w},Bt=()=>this.querySelector("bet-slip").toggle($e,Q,At(e).map(({id:Pt})=>Pt));return l`<button
        class="button ${ge}"
        aria-pressed=${z($e)}
        ?disabled=${ke(Q)&&!z($e)||H("bet")}
        @click=${Bt}
      >
        <span>${S}</span> <b class="live">${Qt(Q,w)}</b>
      </button>`};return l`<li>
      <header>
        <h3><a href=${Ke(e.slug)}>${ae(ze(e))}</a></h3>
        <p>
          ${n?l`<b class="live">${n}</b>`:""}
          ${o||ke(t[0].market)?at(t[0].market,m):Ue(V(e))}
        </p>
      </header>
      <div class="picks">${t.map(p)}</div>
    </li>`},ve=$([x("sports-page")],ve);export{ve as SportsPage};
