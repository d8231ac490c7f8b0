import{a as p,b as Rt,c as Ht,d as W,e as x,f as H,g as Ut,h as It,i as st,j as P}from"./chunk-WMENDCZ6.js";import"./chunk-EJS6ZZEL.js";import{c as St}from"./chunk-GNG7FLKG.js";import{b as kt,c as Z}from"./chunk-IR4NTGMI.js";import"./chunk-FA6YEIYM.js";import"./chunk-IVD5BUGN.js";import{A as ft,E as v,Fa as L,Fb as At,Ka as tt,M as wt,N as bt,O as $t,P as Y,Pa as Tt,Q as yt,Qa as O,R as vt,Ta as xt,Xa as et,Y as X,Za as Ct,_a as Et,a as o,bb as d,c as ct,d as T,f as h,j as Q,k as mt,kc as Nt,l as ut,n as _,na as g,p as ht,s as pt,sa as gt}from"./chunk-SWLZOS3K.js";import{a as l,b as c,c as m,d as F,e as u,g as n,h as t,i as J,t as I}from"./chunk-6B5VW6FX.js";var _t=3,ot=r=>!!J[`words saved ${r}`],E,Yt,Wt,C,K,j,k=class extends _{constructor(){super(...arguments);m(this,E);this.owner="";this.words=[];this.asked=[];this.trouble="";m(this,C,()=>this.querySelector("dialog").close());m(this,K,()=>{let e=this.words.length/_t;this.trouble="",this.asked=Array.from({length:_t},(i,s)=>Math.floor((s+Math.random())*e))});m(this,j,e=>{e.preventDefault();let i=[...this.querySelectorAll("input")].map(({value:a})=>a.trim().toLowerCase()),s=this.asked.find((a,S)=>i[S]!==this.words[a]);if(s!==void 0)return void(this.trouble=t(n`Word ${s+1} is not right. Look at the words again.`));J[`words saved ${this.owner}`]="yes",c(this,C).call(this),ut()})}firstUpdated(){this.querySelector("dialog").showModal()}updated(e){e.has("asked")&&this.querySelector("input")?.focus()}render(){return o`<dialog class="panel" aria-labelledby="words" @close=${()=>this.remove()}>
      <div class="money">
        <div class="bar">
          <h2 id="words">${t("Your recovery words")}</h2>
          <button class="close" aria-label=${t("Close")} @click=${c(this,C)}>✕</button>
        </div>
        ${this.asked.length?u(this,E,Wt).call(this):u(this,E,Yt).call(this)}
      </div>
    </dialog>`}};E=new WeakSet,Yt=function(){let e=L(g.status.vault.chain_id);return o`<p>
        ${d(t("Write them on paper, in this order. They open your money if you lose the passkey, or if this site is gone."))}
        <b>${d(t("Whoever has them can take it."))}</b>
        ${d(t("We never ask for all of them."))}
      </p>
      <ol class="words" translate="no">
        ${this.words.map(i=>o`<li>${i}</li>`)}
      </ol>
      <small
        >${t(n`Also keep this: your cash is on ${e}, in the vault ${Nt()}. Never send USDC there: it would be lost.`)}</small
      >
      <button class="main" @click=${ot(this.owner)?c(this,C):c(this,K)}>
        ${t("I have written them down")}
      </button>`},Wt=function(){return o`<form @submit=${c(this,j)} @input=${()=>this.trouble=""}>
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
    </form>`},C=new WeakMap,K=new WeakMap,j=new WeakMap,l([h()],k.prototype,"asked",2),l([h()],k.prototype,"trouble",2),k=l([T("words-dialog")],k);async function qt(r){let{words:f}=await St(r);document.body.append(Object.assign(new k,{owner:r,words:f}))}var it=3e3,Kt=15e3,Mt=100,jt="0xa9059cbb",z=()=>g.session.address,G=()=>L(g.status.vault.chain_id),rt=()=>O()===tt?t("Confirm with your passkey"):t("Confirm in your wallet"),nt=()=>v(Y(p()?.usdc??0));function Bt(){let r=p();return r&&!r.relay?t("The exchange cannot pay for gas at the moment. Your money is safe in your wallet."):r?.relay?.obstacle?H(mt("relayer_unavailable",r.relay.obstacle)):""}var N=class extends _{constructor(){super(...arguments);this.works="";this.trouble=""}async attempt(e,i){this.works||(this.works=e,this.trouble="",await i().catch(s=>this.trouble=s instanceof ht?H(et(s)):et(s)),this.works="",x()&&this.closest(".money")?.scrollIntoView())}button(e,i,s){let a=this.works||(x()?t("A payment is on its way"):p()?i:t("Reading your wallet\u2026"));return o`<button class="main" ?disabled=${!!(a||Bt())} @click=${s}>${a||e}</button>
      <p role="alert">${this.trouble||(x()?"":Bt())}</p>`}};l([h()],N.prototype,"works",2),l([h()],N.prototype,"trouble",2);var $,at,Dt,B,Vt,q=class extends N{constructor(){super(...arguments);m(this,$);m(this,B,()=>this.attempt(rt(),()=>qt(z())))}connectedCallback(){super.connectedCallback(),u(this,$,at).call(this)}render(){if(!g.status.vault.relays)return o`<p>
        ${d(t("This exchange pays no gas, so a passkey wallet cannot deposit here. Use a wallet app."))}
      </p>`;if(!ot(z()))return o`<h2>${t("First, save your recovery words")}</h2>
        <p>
          ${d(t("Nobody can reset a passkey. If you lose it, only these twelve words get your money back."))}
        </p>
        <button class="main" ?disabled=${!!this.works} @click=${c(this,B)}>
          ${this.works||t("Show my recovery words")}
        </button>
        <p role="alert">${d(this.trouble)}</p>`;let{usdc:e="0",relay:i}=p()??{},s=Number(i?.minimum??0),a=Number(e)?Number(e)<s?t("Less than the minimum"):"":t("Waiting for USDC to arrive"),S=Tt().find(xt),w=gt(this.access??""),U=i&&!i.obstacle&&this.access!==void 0&&!w;return o`${U?u(this,$,Dt).call(this):""}
      <p>
        ${I(n`Your wallet holds ${o`<b>${p()?nt():"\u2026"}</b>`}.`)}
        ${s?t(n`The minimum is ${v(s)}.`):""}
      </p>
      ${this.button(t(n`Deposit ${nt()}`),w?t("You can\u2019t deposit"):a,()=>this.attempt(rt(),()=>P(tt,e)))}
      <small>
        <button class="plain link" @click=${c(this,B)}>${t("Show my recovery words")}</button>
        ${S?o` · <button class="plain link" @click=${()=>u(this,$,Vt).call(this,S)}>${t(n`Get ${Mt} test USDC`)}</button>`:""}
      </small>`}};$=new WeakSet,at=async function(){this.access=(await pt("/v1/access").catch(()=>{}))?.code,this.access===void 0&&this.isConnected&&setTimeout(()=>u(this,$,at).call(this),it)},Dt=function(){let e=kt(z());return o`<p>
        ${d(G(),I(n`Send ${o`<b>${t(n`USDC on ${G()}`)}</b>`} to your address. Nothing else counts here, and you need no ETH.`))}
      </p>
      <wallet-address address=${e}></wallet-address>`},B=new WeakMap,Vt=function(e){let i=[z().slice(2),(Mt*1e6).toString(16)].map(a=>a.padStart(64,"0")),s={to:g.status.vault.usdc,data:jt+i.join("")};return this.attempt(t("Getting test USDC\u2026"),async()=>{await e.request({method:"eth_requestAccounts"}),await e.request({method:"eth_sendTransaction",params:[s]})})},l([h()],q.prototype,"access",2),q=l([T("passkey-deposit")],q);var A=class extends N{constructor(){super(...arguments);this.to=""}render(){let{usdc:e="0",relay:i}=p()??{},[s,a]=[Number(e),Number(i?.minimum??0)],S=Y(s)?ft(Y(s)):vt(s),[w,U]=[this.to.trim(),this.amount??(s?S:"")],y=yt(bt(U)??0,s),Lt=[[!s,t("Your wallet is empty")],[!w,t("Enter an address")],[!Z(w),t("This is no valid address")],[!y,$t(U)],[y>s,t("Your wallet holds less")],[y<a&&y<s,t("Less than the minimum")],[!O(),t("Open the wallet first")]],Ot=b=>{b.preventDefault(),this.attempt(rt(),async()=>{await P(O(),wt(y),w),[this.to,this.amount]=["",void 0]})},dt=({target:b})=>b.value;return o`<form @submit=${Ot}>
      <p>
        ${I(n`Your wallet holds ${o`<b>${p()?nt():"\u2026"}</b>`}. To send your cash, withdraw it first.`)}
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
        @input=${b=>this.to=dt(b)}
      />
      ${Z(w)?o`<small>${I(n`Check all of it: ${o`<code translate="no">${w}</code>`}`)}</small>`:""}
      <label for="usdc"><b>${t("Amount in USDC")}</b></label>
      <input
        type="text"
        id="usdc"
        inputmode="decimal"
        autocomplete="off"
        .value=${U}
        ?disabled=${!!this.works}
        @input=${b=>this.amount=dt(b)}
      />
      <small>
        ${t(n`The address must accept USDC on ${G()}. This cannot be undone.`)}
        ${a?t(n`The minimum is ${v(a)}, or all that your wallet holds.`):""}
      </small>
      ${this.button(t(n`Send ${v(Y(y)||y)} to ${X(w)}`),Lt.find(([b])=>b)?.[1])}
    </form>`}};l([h()],A.prototype,"to",2),l([h()],A.prototype,"amount",2),A=l([T("wallet-transfer")],A);function zt(r){let{amount:f,to:e,wait:i}=r,s=[t("Signed"),t("The exchange sends it"),t("The network confirms")],a={waiting:t("This takes a few seconds. Keep this page open."),sent:t("This takes a few seconds."),unreachable:t("The exchange cannot send it at the moment. This page keeps trying. It is sent once at most."),booking:t("It arrives by itself. You can close this page.")}[i];return o`<div class="payment">
    <h2>
      ${e?t(n`Sending ${v(f)} to ${X(e)}`):t(n`Depositing ${v(f)}`)}
    </h2>
    ${Ct(e?s:[...s,Et()],{waiting:1,unreachable:1,sent:2,booking:3}[i])}
    ${Ut(r)?o`<p>
              ${d(t("The exchange has not confirmed this. It is sent once at most, and expires ten minutes after you signed."))}
            </p>
            <button @click=${()=>It(r)}>${t("Send again")}</button>`:o`<small
            >${r.refusal?`${H(r.refusal)} ${t("It can still be sent until ten minutes after you signed.")}`:a}</small
          >`}
  </div>`}var R,D,V,lt,M=class extends _{constructor(){super(...arguments);m(this,V);m(this,R);m(this,D,0);this.isOld=!1}connectedCallback(){super.connectedCallback(),u(this,V,lt).call(this)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(c(this,R))}render(){return o`${W().map(zt)}
      <p role="status"><b>${Rt()}</b></p>
      ${this.isOld?o`<small>${d(t("Your wallet cannot be read at the moment."))}</small>`:ct}`}};R=new WeakMap,D=new WeakMap,V=new WeakSet,lt=async function(){let e=document.querySelector("passkey-deposit, wallet-transfer"),i=At()||!p()||W().length&&Q()>c(this,D)+Kt,s=x()||!document.hidden&&i&&(W().length||e);s&&F(this,D,Q()),this.isOld=!!s&&await st().then(()=>!1,()=>!0),clearTimeout(c(this,R)),this.isConnected&&F(this,R,setTimeout(()=>u(this,V,lt).call(this),s?it:it/10))},l([h()],M.prototype,"isOld",2),M=l([T("relay-progress")],M);export{q as PasskeyDeposit,M as RelayProgress,A as WalletTransfer,Ht as forgetNews,x as isPaying,P as pay,W as payments,st as readWallet,p as walletView};
