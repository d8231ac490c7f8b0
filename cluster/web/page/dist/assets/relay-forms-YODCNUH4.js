import"./chunk-A7Y2COUX.js";import{a as p,b as Ut,c as Pt,d as W,e as S,f as H,g as It,h as _t,i as ot,j as P}from"./chunk-EYFIRARO.js";import{c as St}from"./chunk-26XO76EY.js";import{b as Tt,c as tt}from"./chunk-XXXFLSO4.js";import"./chunk-IVD5BUGN.js";import"./chunk-ZBROO2HV.js";import{$a as st,C as ft,G as _,I as X,Ja as L,Oa as et,Q as bt,R as $t,S as yt,T as Y,Ta as xt,U as vt,Ua as O,Ub as Nt,V as gt,Xa as Ct,a as o,aa as Z,bb as Et,c as mt,cb as At,d as T,f as h,fb as d,j as Q,k as ut,l as ht,n as I,p as pt,qa as v,s as wt,uc as Rt,va as kt}from"./chunk-V7LE6ZEI.js";import{a as l,b as c,c as m,d as F,e as u,g as n,h as t,i as J,u as U}from"./chunk-QR4VDYGK.js";var Yt=3,it=r=>!!J[`words saved ${r}`],C,Wt,qt,x,K,j,g=class extends I{constructor(){super(...arguments);m(this,C);this.owner="";this.words=[];this.asked=[];this.trouble="";m(this,x,()=>this.querySelector("dialog").close());m(this,K,()=>{let e=this.words.length/Yt;this.trouble="",this.asked=Array.from({length:Yt},(i,s)=>Math.floor((s+Math.random())*e))});m(this,j,e=>{e.preventDefault();let i=[...this.querySelectorAll("input")].map(({value:a})=>a.trim().toLowerCase()),s=this.asked.find((a,k)=>i[k]!==this.words[a]);if(s!==void 0)return void(this.trouble=t(n`Word ${s+1} is not right. Look at the words again.`));J[`words saved ${this.owner}`]="yes",c(this,x).call(this),ht()})}firstUpdated(){this.querySelector("dialog").showModal()}updated(e){e.has("asked")&&this.querySelector("input")?.focus()}render(){return o`<dialog class="panel" aria-labelledby="words" @close=${()=>this.remove()}>
      <div class="money">
        <div class="bar">
          <h2 id="words">${t("Your recovery words")}</h2>
          <button class="close" aria-label=${t("Close")} @click=${c(this,x)}>✕</button>
        </div>
        ${this.asked.length?u(this,C,qt).call(this):u(this,C,Wt).call(this)}
      </div>
    </dialog>`}};C=new WeakSet,Wt=function(){let e=L(v.status.vault.chain_id);return o`<p>
        ${d(t("Write them on paper, in this order. They open your money if you lose the passkey, or if this site is gone."))}
        <b>${d(t("Whoever has them can take it."))}</b>
        ${d(t("We never ask for all of them."))}
      </p>
      <ol class="words" translate="no">
        ${this.words.map(i=>o`<li>${i}</li>`)}
      </ol>
      <small
        >${t(n`Also keep this: your cash is on ${e}, in the vault ${Rt()}. Never send USDC there: it would be lost.`)}</small
      >
      <button class="main" @click=${it(this.owner)?c(this,x):c(this,K)}>
        ${t("I have written them down")}
      </button>`},qt=function(){return o`<form @submit=${c(this,j)} @input=${()=>this.trouble=""}>
      <p>${d(t("Enter these words from your copy."))}</p>
      ${this.asked.map(e=>o`<label for="word-${e}"><b>${t(n`Word ${e+1}`)}</b></label>
            <input
              type="text"
              id="word-${e}"
              autocomplete="off"
              autocapitalize="none"
              autocorrect="off"
              spellcheck="false"
            />`)}
      <button class="main">${t("Confirm")}</button>
      <button type="button" @click=${()=>this.asked=[]}>${t("Show the words again")}</button>
      <p class="note" role="alert">${d(this.trouble)}</p>
    </form>`},x=new WeakMap,K=new WeakMap,j=new WeakMap,l([h()],g.prototype,"asked",2),l([h()],g.prototype,"trouble",2),g=l([T("words-dialog")],g);async function Dt(r){let{words:w}=await St(r);document.body.append(Object.assign(new g,{owner:r,words:w}))}var rt=3e3,jt=15e3,Mt=100,zt="0xa9059cbb",z=()=>v.session.address,G=()=>L(v.status.vault.chain_id),nt=()=>O()===et?t("Confirm with your passkey"):t("Confirm in your wallet"),at=()=>_(Y(p()?.usdc??0));function Bt(){let r=p();return r&&!r.relay?t("The exchange cannot pay for gas at the moment. Your money is safe in your wallet."):r?.relay?.obstacle?H(ut("relayer_unavailable",r.relay.obstacle)):""}var A=class extends I{constructor(){super(...arguments);this.works="";this.trouble=""}async attempt(e,i){this.works||(this.works=e,this.trouble="",await i().catch(s=>this.trouble=s instanceof pt?H(st(s)):st(s)),this.works="",S()&&this.closest(".money")?.scrollIntoView())}button(e,i,s){let a=this.works||(S()?t("A payment is on its way"):p()?i:t("Reading your wallet\u2026"));return o`<button class="main" ?disabled=${!!(a||Bt())} @click=${s}>${a||e}</button>
      <p role="alert">${this.trouble||(S()?"":Bt())}</p>`}};l([h()],A.prototype,"works",2),l([h()],A.prototype,"trouble",2);var $,lt,Vt,M,Lt,q=class extends A{constructor(){super(...arguments);m(this,$);m(this,M,()=>this.attempt(nt(),()=>Dt(z())))}connectedCallback(){super.connectedCallback(),u(this,$,lt).call(this)}render(){if(!v.status.vault.relays)return o`<p>
        ${d(t("This exchange pays no gas, so a passkey wallet cannot deposit here. Use a wallet app."))}
      </p>`;if(!it(z()))return o`<h2>${t("First, save your recovery words")}</h2>
        <p>
          ${d(t("Nobody can reset a passkey. If you lose it, only these twelve words get your money back."))}
        </p>
        <button class="main" ?disabled=${!!this.works} @click=${c(this,M)}>
          ${this.works||t("Show my recovery words")}
        </button>
        <p role="alert">${d(this.trouble)}</p>`;let{usdc:e="0",relay:i}=p()??{},s=Number(i?.minimum??0),a=Number(e)?Number(e)<s?t("Less than the minimum"):"":t("Waiting for USDC to arrive"),k=xt().find(Ct),f=kt(this.access??""),R=i&&!i.obstacle&&this.access!==void 0&&!f;return o`${R?u(this,$,Vt).call(this):""}
      <p>
        ${U(n`Your wallet holds ${o`<b>${p()?at():"\u2026"}</b>`}.`)}
        ${s?t(n`The minimum is ${_(s)}.`):""}
      </p>
      ${this.button(t(n`Deposit ${at()}`),f?t("You can\u2019t deposit"):a,()=>this.attempt(nt(),()=>P(et,e)))}
      <small>
        <button class="plain link" @click=${c(this,M)}>${t("Show my recovery words")}</button>
        ${k?o` · <button class="plain link" @click=${()=>u(this,$,Lt).call(this,k)}>${t(n`Get ${Mt} test USDC`)}</button>`:""}
      </small>`}};$=new WeakSet,lt=async function(){this.access=(await wt("/v1/access").catch(()=>{}))?.code,this.access===void 0&&this.isConnected&&setTimeout(()=>u(this,$,lt).call(this),rt)},Vt=function(){let e=Tt(z());return o`<p>
        ${d(G(),U(n`Send ${o`<b>${t(n`USDC on ${G()}`)}</b>`} to your address. Nothing else counts here, and you need no ETH.`))}
      </p>
      <wallet-address address=${e}></wallet-address>`},M=new WeakMap,Lt=function(e){let i=[z().slice(2),(Mt*1e6).toString(16)].map(a=>a.padStart(64,"0")),s={to:v.status.vault.usdc,data:zt+i.join("")};return this.attempt(t("Getting test USDC\u2026"),async()=>{await e.request({method:"eth_requestAccounts"}),await e.request({method:"eth_sendTransaction",params:[s]})})},l([h()],q.prototype,"access",2),q=l([T("passkey-deposit")],q);var E=class extends A{constructor(){super(...arguments);this.to=""}render(){let{usdc:e="0",relay:i}=p()??{},[s,a]=[Number(e),Number(i?.minimum??0)],k=Y(s)?ft(Y(s)):gt(s),[f,R]=[this.to.trim(),this.amount??(s?k:"")],y=vt($t(R)??0,s),Ot=[[!s,t("Your wallet is empty")],[!f,t("Enter an address")],[!tt(f),t("This is no valid address")],[!y,yt(R)],[y>s,t("Your wallet holds less")],[y<a&&y<s,t("Less than the minimum")],[!O(),t("Open the wallet first")]],Ht=b=>{b.preventDefault(),this.attempt(nt(),async()=>{await P(O(),bt(y),f),[this.to,this.amount]=["",void 0]})},ct=({target:b})=>b.value;return o`<form @submit=${Ht}>
      <p>
        ${U(n`Your wallet holds ${o`<b>${p()?at():"\u2026"}</b>`}. To send your cash, withdraw it first.`)}
      </p>
      <label for="recipient"><b>${t(n`Address on ${G()}`)}</b></label>
      <input
        type="text"
        id="recipient"
        autocomplete="off"
        autocapitalize="none"
        spellcheck="false"
        placeholder="0x…"
        .value=${this.to}
        ?disabled=${!!this.works}
        @input=${b=>this.to=ct(b)}
      />
      ${tt(f)?o`<small>${U(n`Check all of it: ${o`<code translate="no">${f}</code>`}`)}</small>`:""}
      <label for="usdc"><b>${t("Amount in USDC")}</b></label>
      <input
        type="text"
        id="usdc"
        inputmode="decimal"
        autocomplete="off"
        .value=${R}
        ?disabled=${!!this.works}
        @input=${b=>this.amount=ct(b)}
      />
      <small>
        ${t(n`The address must accept USDC on ${G()}. This cannot be undone.`)}
        ${a?t(n`The minimum is ${_(a)}, or all that your wallet holds.`):""}
      </small>
      ${this.button(t(n`Send ${_(Y(y)||y)} to ${Z(f)}`),Ot.find(([b])=>b)?.[1])}
    </form>`}};l([h()],E.prototype,"to",2),l([h()],E.prototype,"amount",2),E=l([T("wallet-transfer")],E);function Gt(r){let{amount:w,to:e,wait:i}=r,s=[t("Signed"),t("The exchange sends it"),t("The network confirms")],a={waiting:t("This takes a few seconds. Keep this page open."),sent:t("This takes a few seconds."),unreachable:t("The exchange cannot send it at the moment. This page keeps trying. It is sent once at most."),booking:t("It arrives by itself. You can close this page.")}[i];return o`<div class="payment">
    <h2>
      ${e?t(n`Sending ${X(w)} to ${Z(e)}`):t(n`Depositing ${X(w)}`)}
    </h2>
    ${Et(e?s:[...s,At()],{waiting:1,unreachable:1,sent:2,booking:3}[i])}
    ${It(r)?o`<p>
              ${d(t("The exchange has not confirmed this. It is sent once at most, and expires ten minutes after you signed."))}
            </p>
            <button @click=${()=>_t(r)}>${t("Send again")}</button>`:o`<small
            >${r.refusal?`${H(r.refusal)} ${t("It can still be sent until ten minutes after you signed.")}`:a}</small
          >`}
  </div>`}var N,B,V,dt,D=class extends I{constructor(){super(...arguments);m(this,V);m(this,N);m(this,B,0);this.isOld=!1}connectedCallback(){super.connectedCallback(),u(this,V,dt).call(this)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(c(this,N))}render(){return o`${W().map(Gt)}
      <p role="status"><b>${Ut()}</b></p>
      ${this.isOld?o`<small>${d(t("Your wallet cannot be read at the moment."))}</small>`:mt}`}};N=new WeakMap,B=new WeakMap,V=new WeakSet,dt=async function(){let e=document.querySelector("passkey-deposit, wallet-transfer"),i=Nt()||!p()||W().length&&Q()>c(this,B)+jt,s=S()||!document.hidden&&i&&(W().length||e);s&&F(this,B,Q()),this.isOld=!!s&&await ot().then(()=>!1,()=>!0),clearTimeout(c(this,N)),this.isConnected&&F(this,N,setTimeout(()=>u(this,V,dt).call(this),s?rt:rt/10))},l([h()],D.prototype,"isOld",2),D=l([T("relay-progress")],D);export{q as PasskeyDeposit,D as RelayProgress,E as WalletTransfer,Pt as forgetNews,S as isPaying,P as pay,W as payments,ot as readWallet,p as walletView};
