import{a as Lt}from"./chunk-QFI3BSFS.js";import{a as dt,b as ct,c as le,d as y,e as G,f as w,g as W,h as z,i as F,j as A,k as me,l as ft,m as ut,n as ht,o as pe,p as bt,q as Ce,r as Le,s as H,t as K,u as Oe,v as vt,w as gt}from"./chunk-QAQRVWSN.js";import{$a as ne,Ab as mt,Ca as ke,D as re,E as Ve,Fb as pt,Ia as ze,Jb as yt,Kb as $t,M as Ye,Mb as kt,Nb as wt,O as I,Oa as ae,Ob as Ct,Q as Qe,Qa as Fe,Ra as He,U as ve,Ub as Te,V as j,W as Ue,X as je,Xa as Ke,Ya as qe,Z as Je,_ as Ge,_a as Xe,a as l,aa as se,ab as Ze,ba as ge,c as Ae,cb as et,d as x,db as J,e as _e,eb as tt,f as ee,fb as rt,g as T,ha as c,hb as st,ia as oe,ib as ot,j as U,ja as ie,jb as it,ka as ye,l as De,la as We,m as Be,ma as $e,mb as at,n as S,qb as nt,t as te,ub as we,wb as lt,z as Pe}from"./chunk-5TSUAID4.js";import{a as g,b as s,c as d,d as u,e as h,g as Q,h as r}from"./chunk-ZPCDXLJK.js";var de=({request:n,payout:i})=>({stake:Number(n.stake),sale:i}),Re=()=>(Ye(W())??0)-Number(c.balances?.cash??0),q,R,b,Tt,Rt,Et,Mt,Ee,Nt,C=class extends S{constructor(){super(...arguments);d(this,b);this.isDepositing=!1;this.isJoining=!1;this.trouble="";d(this,q,new Ct(this,()=>K("bet")));d(this,R)}open(){s(this,q).open()}willUpdate(e){e.get("offer")&&u(this,R,{offer:e.get("offer"),at:U()}),(Re()<=0||!c.session?.address)&&(this.isDepositing=!1),le(w())}render(){let[e,{isOpen:t,close:o}]=[Ce(this.offer),s(this,q)],m=gt("bet",t?2:3);return l`${t?l`<span class="backdrop" @click=${o}></span>`:""}
      <section
        class="ticket slip"
        id="ticket"
        tabindex="-1"
        aria-label=${r("Your parlay")}
        ?data-open=${t}
        ?data-answer=${!!m}
      >
        <div class="bar">
          <h2 aria-level=${t?1:Ae}>${r("Your parlay")}</h2>
          <button type="button" class="close" aria-label=${r("Close")} @click=${o}>✕</button>
        </div>
        ${m||(kt()?wt():this.isDepositing?h(this,b,Tt).call(this):h(this,b,Rt).call(this,e))}
      </section>`}};q=new WeakMap,R=new WeakMap,b=new WeakSet,Tt=function(){let e=Math.ceil(Re());return l`<p><b>${r(Q`You need ${re(e)} more.`)}</b></p>
      <button type="button" class="plain link" @click=${()=>this.isDepositing=!1}>
        ${r("Back to your bet")}
      </button>
      <money-panel .needed=${e} .markets=${w().flatMap(t=>y(t)??[])}></money-panel>`},Rt=function(e){let[t,o]=typeof e=="string"?[r("Place parlay")]:h(this,b,Mt).call(this,e),[m,a]=[c.balances?.cash,typeof e=="string"?e:this.trouble],[p,N]=[pe(this.offer),bt(this.offer,Number(m??0))];return l`<form @submit=${k=>{k.preventDefault(),this.trouble="",o?.().catch(he=>this.trouble=ze(he))}}>
      <fieldset ?disabled=${this.isJoining||H("bet")}>
        <ul class="legs">
          ${w().map(k=>h(this,b,Et).call(this,k))}
        </ul>
        <p class="bar combined"><b>${r("Combined odds")}</b> <b>${p?j(p):"\u2013"}</b></p>
        <div>
          <div class="bar">
            <label for="amount"><b>${r("Amount")}</b></label
            ><small>${m&&r(Q`Cash ${re(m)}`)}</small>
          </div>
          <div class="amount">
            <input
              type="text"
              id="amount"
              inputmode="decimal"
              autocomplete="off"
              .value=${W()}
              @input=${({target:k})=>A(k.value)}
            />
            <span class="unit">${yt()}</span>
          </div>
          ${$t(A,N?()=>A(Pe(N)):void 0)}
        </div>
        <dl class="payout">
          <dt>${r("If all win, you get")}</dt>
          <dd>${typeof e=="string"?"\u2013":Ve(e.payout)}</dd>
        </dl>
        <button class="send" ?disabled=${!o}>${t}</button>
        <p class=${a?"":"note"} role="status">
          ${ae(a||r("If one pick loses, you lose this amount. A cancelled match drops out, and the rest still count."))}
        </p>
      </fieldset>
    </form>`},Et=function(e){let t=ct(this.offer,e);return l`<li>
      <p><b>${G(e)}</b><small>${y(e)?.event_name}</small></p>
      ${t?l`<b>${j(t.price)}</b>`:l`<b class="down">${r("No price")}</b>`}
      <button type="button" aria-label=${r(Q`Remove ${G(e)}`)} @click=${()=>me([e])}>✕</button>
    </li>`},Mt=function(e){let{session:t,status:o}=c;return H("bet")?[r("Sending\u2026")]:this.isJoining?[r("Getting play money\u2026")]:c.stream.state!=="live"?[r("Waiting for live prices")]:!o||c.isAccountUnknown||!w().every(y)?[r("One moment\u2026")]:c.hasLostLogin?[r("Log in to trade"),()=>Te(this)]:ke()||we()?[r("Place parlay with play money"),()=>h(this,b,Nt).call(this,h(this,b,Ee).call(this,e))]:t?.address?We($e())?[r("You can only sell")]:Re()>0?o.vault?[r("Deposit cash to trade"),async()=>this.isDepositing=!0]:[r("Not enough cash")]:$e()===ye?[r("Read the terms to trade"),()=>Oe(ye,de(e))]:Fe()?.required&&!He()?[r("Set a limit to trade"),()=>Oe("approval_missing",de(e))]:[r(Q`Place parlay for ${re(e.request.stake)}`),()=>Ot(h(this,b,Ee).call(this,e))]:[r("Connect a wallet to trade"),()=>Te(this)]},Ee=function(e){let t=s(this,R)&&U()-s(this,R).at<pt&&Ce(s(this,R).offer);return typeof t=="object"&&t.payout>e.payout?t:e},Nt=async function(e){let t=U();this.isJoining=!0;try{if(!we())await Ke(ke(),de(e));else if(!await(await lt()).joinAtOnce())return;this.isConnected&&U()-t<mt?await Ot(e):this.trouble=r("You have joined, but prices may have moved meanwhile.")}finally{this.isJoining=!1}},g([_e({attribute:!1})],C.prototype,"offer",2),g([ee()],C.prototype,"isDepositing",2),g([ee()],C.prototype,"isJoining",2),g([ee()],C.prototype,"trouble",2),C=g([x("parlay-slip")],C);var Ot=n=>vt("bet","/v1/parlays",n.request,n.request.legs,de(n));var ce=class{constructor(i,e){this.listeners=e;i.addController(this)}#r;#t;#s=!1;#o;#e=new ie(()=>te(`/v1/events/${this.#t}`,this.#s?0:2));#i=()=>{this.#s=!0,this.#t&&this.#e.start()};hostConnected(){addEventListener("texts-changed",this.#i)}hostDisconnected(){removeEventListener("texts-changed",this.#i),this.follow(void 0)}follow(i){i?.market!==this.#r&&(this.#o?.(),[this.#r,this.#o]=[i?.market,i&&c.followBook(i.market)]);let e=i&&(this.#a(i)?this.#e.value.id:y(i)?.event);e!==this.#t&&([this.#t,this.#e.value]=[e,void 0],e&&this.#e.start())}#a({market:i}){return!!this.#e.value?.markets.some(({id:e})=>e===i)}waitingView(){return this.#e.show(()=>oe(3),3)}view(i){let e=this.#e.current();if(!e||!this.#a(i))return;let t=e.markets.map(p=>c.fresh(p)),{sent:o,left:m,pick:a}=this.listeners;return l`<order-ticket
      .market=${t.find(({id:p})=>p===i.market)}
      .outcome=${i.outcome}
      .lastEdit=${ot(e)}
      .results=${ne(e.name,t)}
      .slip=${{amount:W(),enter:A,sent:()=>o(i),left:m}}
      @pick=${({detail:p})=>a(p)}
    ></order-ticket>`}};var $,v,X,_,D,f,E,xe,xt,Se,fe=class extends S{constructor(){super(...arguments);d(this,f);d(this,$);d(this,v,!1);d(this,X,!1);d(this,_);d(this,D,new ce(this,{sent:e=>{u(this,$,e),F([])},left:()=>{u(this,$,void 0),De()},pick:e=>{u(this,$,void 0),F([e])}}))}get choices(){return ut()}toggle(e,t,o){if(K("bet"),u(this,$,void 0),z(e))return me([e]);let m=N=>!!c.status?.parlays&&(N?.starts_at??1/0)>T(),[a,p]=w();if(a&&(p||m(y(a))&&m(t)))return ft(e,o);u(this,v,!m(t)),F([e])}willUpdate(){this.hasUpdated||u(this,v,ht()),u(this,X,!!this.querySelector(".ticket[data-open]")),le(s(this,f,E)),s(this,D).follow(s(this,f,xe)?void 0:s(this,f,E)[0])}updated(){let e=this.querySelector("order-ticket, parlay-slip");u(this,v,s(this,f,E).length>0&&(s(this,v)||s(this,X)&&e!==s(this,_))),u(this,_,e),!(!e||!s(this,v))&&(u(this,v,!1),e.updateComplete.then(()=>e.open()))}render(){let[e]=s(this,f,E);if(s(this,f,xe))return h(this,f,xt).call(this);if(!e)return Ne(l`<p class="soft">
          ${c.status?.parlays?r("Pick a result to bet on it. Picks from several matches make a parlay."):r("Pick a result to bet on it.")}
        </p>`);let t=y(e);return l`${s(this,D).view(e)??Ne(s(this,D).waitingView())}
    ${h(this,f,Se).call(this,`${r("Your bet")}: ${G(e)}`,t?se(c.fresh(t),e.outcome):"")}`}};$=new WeakMap,v=new WeakMap,X=new WeakMap,_=new WeakMap,D=new WeakMap,f=new WeakSet,E=function(){return s(this,$)?[s(this,$)]:w()},xe=function(){return s(this,f,E).length>1||!!Le("bet")},xt=function(){let e=dt(!0),t=e.value&&pe(e.value),o=Le("bet")?.report?.title??`${r("Your parlay")} (${s(this,f,E).length})`;return l`${e.value?l`<parlay-slip .offer=${e.value}></parlay-slip>`:Ne(e.show(()=>oe(3),3))}
    ${h(this,f,Se).call(this,o,t?j(t):"")}`},Se=function(e,t){let o=()=>{u(this,v,!0),this.requestUpdate()},m=()=>{K("bet"),F([])};return l`<div class="buy">
      <button class="main" aria-busy=${s(this,v)&&!s(this,_)} @click=${o}>
        <span>${e}</span> <b>${t}</b>
      </button>
      <button @click=${m}>${r("Clear")}</button>
    </div>`},fe=g([x("bet-slip")],fe);var Ne=n=>l`<section class="ticket" aria-label=${r("Your bet")}>
    <h2>${r("Your bet")}</h2>
    ${n}
  </section>`;var Vt=30,St=3e4;function Yt(){return`sports=true&sort=starts${J("league")&&`&category=${encodeURIComponent(J("league"))}`}&limit=${Vt}`}var It=n=>n.match_markets?.length?n.match_markets:n.markets,B=n=>n.markets[0]?.starts_at??1/0,Ie=n=>!!n.markets[0]?.postponed;function Qt(n){let i=It(n).map(t=>c.fresh(t)),[e]=i;return ne(n.name,i)??(i.length===1?["yes","no"].map(t=>({name:je(e,t),market:e,outcome:t,look:t})):i.map((t,o)=>({name:Je(t),market:t,outcome:"yes",look:`answer-${o+1}`})))}function Ut(n){let i=new Date(T());return I(n)===I(i.getTime())?r("Today"):I(n)===I(i.setDate(i.getDate()+1))?r("Tomorrow"):I(n)}var Z,L,P,V,O,At,M,_t,Dt,ue=class extends S{constructor(){super(...arguments);d(this,O);d(this,Z);d(this,L,new nt(Yt,({id:e})=>e));d(this,P,new ie(async()=>(await te("/v1/categories",30)).data.filter(({matches:e})=>e)));d(this,V,()=>{et()[0]==="sports"&&s(this,L).open()});d(this,M,new WeakMap)}connectedCallback(){super.connectedCallback(),addEventListener("routed",s(this,V)),s(this,V).call(this),s(this,P).start(),u(this,Z,setInterval(()=>h(this,O,At).call(this),St))}disconnectedCallback(){super.disconnectedCallback(),removeEventListener("routed",s(this,V)),clearInterval(s(this,Z))}render(){st(r("Sports"));let e=[...(s(this,P).current()??[]).map(({name:o})=>o),J("league")].filter(Boolean),t={"":r("All"),...Object.fromEntries(e.map(o=>[o,ve(o)]))};return l`<div class="split sports">
      <div>
        <div class="bar odds">
          <h1>${r("Sports")}</h1>
          ${Ue()}
        </div>
        ${e.length>1?l`<div class="scroll" tabindex="-1">
                ${at("league",r("League"),t,J("league"),o=>rt({league:o}))}
              </div>`:""}
        ${s(this,L).cards.show(o=>h(this,O,_t).call(this,o),8)}
      </div>
      <bet-slip></bet-slip>
    </div>`}};Z=new WeakMap,L=new WeakMap,P=new WeakMap,V=new WeakMap,O=new WeakSet,At=function(){document.hidden||it()&&s(this,L).cards.value?.data.length||(s(this,L).cards.refresh(),s(this,P).refresh())},M=new WeakMap,_t=function(e){if(!e.data.length)return l`<div class="empty panel">
        <h2>${r("No matches are on offer at the moment.")}</h2>
        <p><a href="/">${r("All events")}</a></p>
      </div>`;let t=a=>Ie(a)?r("Postponed"):(s(this,M).has(a)||s(this,M).set(a,B(a)<=T()),s(this,M).get(a)?r("Live"):Ut(B(a))),o=a=>[t(a),ve(a.category)].filter(Boolean).join(" \xB7 "),m=e.data.filter(a=>B(a)<1/0).sort((a,p)=>Number(Ie(a))-Number(Ie(p)));return l`${Lt(m,o).map(a=>l`<section>
          <h2 class=${s(this,M).get(a[0])?"on-air":""}>${o(a[0])}</h2>
          <ul class="matches">
            ${qe(a,({id:p})=>p,p=>h(this,O,Dt).call(this,p))}
          </ul>
        </section>`)}
    ${s(this,L).moreView(e)}`},Dt=function(e){let t=Qt(e),o=B(e)<=T(),m=o?Xe(e.id):void 0,a=m&&m.home_score!==null&&`${m.home_score} \u2013 ${m.away_score}`;!o&&B(e)<T()+St&&Be(1e3);let p=({name:N,market:Y,outcome:k,look:he})=>{let be={market:Y.id,outcome:k},Bt=()=>this.querySelector("bet-slip").toggle(be,Y,It(e).map(({id:Pt})=>Pt));return l`<button
        class="button ${he}"
        aria-pressed=${z(be)}
        ?disabled=${ge(Y)&&!z(be)||H("bet")}
        @click=${Bt}
      >
        <span>${N}</span> <b class="live">${se(Y,k)}</b>
      </button>`};return l`<li>
      <header>
        <h3><a href=${tt(e.slug)}>${ae(Ge(e))}</a></h3>
        <p>
          ${a?l`<b class="live">${a}</b>`:""}
          ${o||ge(t[0].market)?Ze(t[0].market,m):Qe(B(e))}
        </p>
      </header>
      <div class="picks">${t.map(p)}</div>
    </li>`},ue=g([x("sports-page")],ue);export{ue as SportsPage};
