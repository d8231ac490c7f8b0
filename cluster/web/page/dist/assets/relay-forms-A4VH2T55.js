import"./chunk-SSSXXX6Q.js";import{a as b,b as xt,c as Bt,d as _,e as T,f as L,g as Ct,h as Et,i as tt,j as O}from"./chunk-R2XRDX4Y.js";import{c as $t}from"./chunk-GMHNN55A.js";import{b as wt,c as Q}from"./chunk-WZ7RLXP2.js";import"./chunk-TANRUHFE.js";import"./chunk-6QI4RJLL.js";import{Aa as yt,Ba as V,D as y,Ea as vt,Ia as Z,Ka as gt,L as ht,La as kt,Lb as Tt,M as bt,Oa as d,T as J,a as o,c as lt,d as S,f as h,ha as v,j as F,jb as St,k as dt,l as ct,la as ft,n as I,p as mt,pa as D,s as ut,va as X,z as pt}from"./chunk-5TSUAID4.js";import{a as l,b as c,c as u,d as z,e as p,g as a,h as t,i as G,t as U}from"./chunk-ZPCDXLJK.js";var Nt=3,et=r=>!!G[`words saved ${r}`],C,At,Rt,x,P,H,g=class extends I{constructor(){super(...arguments);u(this,C);this.owner="";this.words=[];this.asked=[];this.trouble="";u(this,x,()=>this.querySelector("dialog").close());u(this,P,()=>{let e=this.words.length/Nt;this.trouble="",this.asked=Array.from({length:Nt},(i,s)=>Math.floor((s+Math.random())*e))});u(this,H,e=>{e.preventDefault();let i=[...this.querySelectorAll("input")].map(({value:n})=>n.trim().toLowerCase()),s=this.asked.find((n,m)=>i[m]!==this.words[n]);if(s!==void 0)return void(this.trouble=t(a`Word ${s+1} is not right. Look at the words again.`));G[`words saved ${this.owner}`]="yes",c(this,x).call(this),ct()})}firstUpdated(){this.querySelector("dialog").showModal()}updated(e){e.has("asked")&&this.querySelector("input")?.focus()}render(){return o`<dialog class="panel" aria-labelledby="words" @close=${()=>this.remove()}>
      <div class="money">
        <div class="bar">
          <h2 id="words">${t("Your recovery words")}</h2>
          <button class="close" aria-label=${t("Close")} @click=${c(this,x)}>✕</button>
        </div>
        ${this.asked.length?p(this,C,Rt).call(this):p(this,C,At).call(this)}
      </div>
    </dialog>`}};C=new WeakSet,At=function(){let e=D(v.status.vault.chain_id);return o`<p>
        ${d(t("Write them on paper, in this order. They open your money if you lose the passkey, or if this site is gone."))}
        <b>${d(t("Whoever has them can take it."))}</b>
        ${d(t("We never ask for all of them."))}
      </p>
      <ol class="words" translate="no">
        ${this.words.map(i=>o`<li>${i}</li>`)}
      </ol>
      <small
        >${t(a`Also keep this: your cash is on ${e}, in the vault ${Tt()}. Never send USDC there: it would be lost.`)}</small
      >
      <button class="main" @click=${et(this.owner)?c(this,x):c(this,P)}>
        ${t("I have written them down")}
      </button>`},Rt=function(){return o`<form @submit=${c(this,H)} @input=${()=>this.trouble=""}>
      <p>${d(t("Enter these words from your copy."))}</p>
      ${this.asked.map(e=>o`<label for="word-${e}"><b>${t(a`Word ${e+1}`)}</b></label>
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
    </form>`},x=new WeakMap,P=new WeakMap,H=new WeakMap,l([h()],g.prototype,"asked",2),l([h()],g.prototype,"trouble",2),g=l([S("words-dialog")],g);async function Ut(r){let{words:f}=await $t(r);document.body.append(Object.assign(new g,{owner:r,words:f}))}var st=3e3,Vt=15e3,It=100,Lt="0xa9059cbb",K=()=>v.session.address,j=()=>D(v.status.vault.chain_id),ot=()=>V()===X?t("Confirm with your passkey"):t("Confirm in your wallet"),it=()=>y(Math.floor(Number(b()?.usdc??0)*100+1e-6)/100);function _t(){let r=b();return r&&!r.relay?t("The exchange cannot pay for gas at the moment. Your money is safe in your wallet."):r?.relay?.obstacle?L(dt("relayer_unavailable",r.relay.obstacle)):""}var N=class extends I{constructor(){super(...arguments);this.works="";this.trouble=""}async attempt(e,i){this.works=e,this.trouble="",await i().catch(s=>this.trouble=s instanceof mt?L(Z(s)):Z(s)),this.works="",T()&&this.closest(".money")?.scrollIntoView()}button(e,i,s){let n=this.works||(T()?t("A payment is on its way"):b()?i:t("Reading your wallet\u2026"));return o`<button class="main" ?disabled=${!!(n||_t())} @click=${s}>${n||e}</button>
      <p role="alert">${this.trouble||(T()?"":_t())}</p>`}};l([h()],N.prototype,"works",2),l([h()],N.prototype,"trouble",2);var $,rt,Yt,q,Wt,Y=class extends N{constructor(){super(...arguments);u(this,$);u(this,q,()=>this.attempt(ot(),()=>Ut(K())))}connectedCallback(){super.connectedCallback(),p(this,$,rt).call(this)}render(){if(!v.status.vault.relays)return o`<p>
        ${d(t("This exchange pays no gas, so a passkey wallet cannot deposit here. Use a wallet app."))}
      </p>`;if(!et(K()))return o`<h2>${t("First, save your recovery words")}</h2>
        <p>
          ${d(t("Nobody can reset a passkey. If you lose it, only these twelve words get your money back."))}
        </p>
        <button class="main" ?disabled=${!!this.works} @click=${c(this,q)}>
          ${this.works||t("Show my recovery words")}
        </button>
        <p role="alert">${d(this.trouble)}</p>`;let{usdc:e="0",relay:i}=b()??{},s=Number(i?.minimum??0),n=Number(e)?Number(e)<s?t("Less than the minimum"):"":t("Waiting for USDC to arrive"),m=yt().find(vt),k=ft(this.access??""),R=i&&!i.obstacle&&this.access!==void 0&&!k;return o`${R?p(this,$,Yt).call(this):""}
      <p>
        ${U(a`Your wallet holds ${o`<b>${b()?it():"\u2026"}</b>`}.`)}
        ${s?t(a`The minimum is ${y(s)}.`):""}
      </p>
      ${this.button(t(a`Deposit ${it()}`),k?t("You can\u2019t deposit"):n,()=>this.attempt(ot(),()=>O(X,e)))}
      <small>
        <button class="plain link" @click=${c(this,q)}>${t("Show my recovery words")}</button>
        ${m?o` · <button class="plain link" @click=${()=>p(this,$,Wt).call(this,m)}>${t(a`Get ${It} test USDC`)}</button>`:""}
      </small>`}};$=new WeakSet,rt=async function(){this.access=(await ut("/v1/access").catch(()=>{}))?.code,this.access===void 0&&this.isConnected&&setTimeout(()=>p(this,$,rt).call(this),st)},Yt=function(){let e=wt(K());return o`<p>
        ${d(j(),U(a`Send ${o`<b>${t(a`USDC on ${j()}`)}</b>`} to your address. Nothing else counts here, and you need no ETH.`))}
      </p>
      <wallet-address address=${e}></wallet-address>`},q=new WeakMap,Wt=function(e){let i=[K().slice(2),(It*1e6).toString(16)].map(n=>n.padStart(64,"0")),s={to:v.status.vault.usdc,data:Lt+i.join("")};return this.attempt(t("Getting test USDC\u2026"),async()=>{await e.request({method:"eth_requestAccounts"}),await e.request({method:"eth_sendTransaction",params:[s]})})},l([h()],Y.prototype,"access",2),Y=l([S("passkey-deposit")],Y);var E=class extends N{constructor(){super(...arguments);this.to=""}render(){let{usdc:e="0",relay:i}=b()??{},[s,n]=[this.to.trim(),this.amount??(Number(e)?pt(e):"")],[m,k,R]=[bt(n)??0,Number(e),Number(i?.minimum??0)],qt=[[!k,t("Your wallet is empty")],[!s,t("Enter an address")],[!Q(s),t("This is no valid address")],[!m,t("Enter an amount")],[m>k,t("Your wallet holds less")],[m<R&&m<k,t("Less than the minimum")],[!V(),t("Open the wallet first")]],Mt=w=>{w.preventDefault(),this.attempt(ot(),async()=>{await O(V(),ht(m),s),[this.to,this.amount]=["",void 0]})},nt=({target:w})=>w.value;return o`<form @submit=${Mt}>
      <p>
        ${U(a`Your wallet holds ${o`<b>${b()?it():"\u2026"}</b>`}. To send your cash, withdraw it first.`)}
      </p>
      <label for="recipient"><b>${t(a`Address on ${j()}`)}</b></label>
      <input
        type="text"
        id="recipient"
        autocomplete="off"
        autocapitalize="none"
        spellcheck="false"
        placeholder="0x…"
        .value=${this.to}
        ?disabled=${!!this.works}
        @input=${w=>this.to=nt(w)}
      />
      ${Q(s)?o`<small>${U(a`Check all of it: ${o`<code translate="no">${s}</code>`}`)}</small>`:""}
      <label for="usdc"><b>${t("Amount in USDC")}</b></label>
      <input
        type="text"
        id="usdc"
        inputmode="decimal"
        autocomplete="off"
        .value=${n}
        ?disabled=${!!this.works}
        @input=${w=>this.amount=nt(w)}
      />
      <small>
        ${t(a`The address must accept USDC on ${j()}. This cannot be undone.`)}
        ${R?t(a`The minimum is ${y(R)}, or all that your wallet holds.`):""}
      </small>
      ${this.button(t(a`Send ${y(m)} to ${J(s)}`),qt.find(([w])=>w)?.[1])}
    </form>`}};l([h()],E.prototype,"to",2),l([h()],E.prototype,"amount",2),E=l([S("wallet-transfer")],E);function Ot(r){let{amount:f,to:e,wait:i}=r,s=[t("Signed"),t("The exchange sends it"),t("The network confirms")],n={waiting:t("This takes a few seconds. Keep this page open."),sent:t("This takes a few seconds."),unreachable:t("The exchange cannot send it at the moment. This page keeps trying. It is sent once at most."),booking:t("It arrives by itself. You can close this page.")}[i];return o`<div class="payment">
    <h2>
      ${e?t(a`Sending ${y(f)} to ${J(e)}`):t(a`Depositing ${y(f)}`)}
    </h2>
    ${gt(e?s:[...s,kt()],{waiting:1,unreachable:1,sent:2,booking:3}[i])}
    ${Ct(r)?o`<p>
              ${d(t("The exchange has not confirmed this. It is sent once at most, and expires ten minutes after you signed."))}
            </p>
            <button @click=${()=>Et(r)}>${t("Send again")}</button>`:o`<small
            >${r.refusal?`${L(r.refusal)} ${t("It can still be sent until ten minutes after you signed.")}`:n}</small
          >`}
  </div>`}var A,M,B,at,W=class extends I{constructor(){super(...arguments);u(this,B);u(this,A);u(this,M,0);this.isOld=!1}connectedCallback(){super.connectedCallback(),p(this,B,at).call(this)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(c(this,A))}render(){return o`${_().map(Ot)}
      <p role="status"><b>${xt()}</b></p>
      ${this.isOld?o`<small>${d(t("Your wallet cannot be read at the moment."))}</small>`:lt}`}};A=new WeakMap,M=new WeakMap,B=new WeakSet,at=async function(){let e=document.querySelector("passkey-deposit, wallet-transfer"),i=St()||!b()||_().length&&F()>c(this,M)+Vt,s=T()||!document.hidden&&i&&(_().length||e);s&&z(this,M,F()),this.isOld=!!s&&await tt().then(()=>!1,()=>!0),clearTimeout(c(this,A)),this.isConnected&&z(this,A,setTimeout(()=>p(this,B,at).call(this),s?st:st/10))},l([h()],W.prototype,"isOld",2),W=l([S("relay-progress")],W);export{Y as PasskeyDeposit,W as RelayProgress,E as WalletTransfer,Bt as forgetNews,T as isPaying,O as pay,_ as payments,tt as readWallet,b as walletView};
