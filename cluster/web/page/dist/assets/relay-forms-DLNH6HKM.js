import{a as kt,d as St,e as Tt}from"./chunk-5BJNXFRG.js";import{c as At}from"./chunk-EOHVCPA2.js";import{b as Z,c as tt}from"./chunk-BNJGUBYE.js";import{c as gt,e as vt}from"./chunk-6KHHB4JQ.js";import{a as Et}from"./chunk-6F2GYNBI.js";import"./chunk-DKZMGHHE.js";import{a as j,e as $t,f as x,i as Ct,j as M,o as Wt,p as G,r as Nt,w as et}from"./chunk-CGMUSXY2.js";import{a as T,c as h}from"./chunk-IP2CGE5O.js";import{a as xt}from"./chunk-DT2EU6QP.js";import{C as wt,G as f,Ja as d,T as yt,U as bt,a as l,b as m,c as p,ca as q,d as ht,da as V,e as w,ga as I,i as r,l as ft,n as Q,s as L,v as O,y as X}from"./chunk-35HFKBLV.js";var Ot=15*6e4,Pt=new Map,st=new Map,ot=new Set,k=()=>d.session?.address??"",g=()=>Pt.get(k()),Rt=()=>st.get(k())??"",_t=()=>{st.delete(k())},$=(e=k())=>Ct(x[`payments ${e}`]),A=()=>$().some(({wait:e})=>e!=="booking"),U=e=>e.replace(/^./,o=>o.toUpperCase()).replace(/\.?$/,".");function C(e,o,t){let i=$(e).filter(({authorization:s})=>s!==o.authorization);t?st.set(e,t):i.push(o),x[`payments ${e}`]=JSON.stringify(i),V()}async function it(){let e=k();for(let t of $(e))t.wait!=="booking"&&qt(e,t,!1);let o=await O("/v1/wallet");Pt.set(e,o);for(let t of $(e))t.entry===void 0||t.entry>o.booked_entry||(d.session?.account||(await d.loadSession()).account)&&C(e,t,`${f(t.amount)} is in your cash.`);return V(),o}var at=()=>document.querySelector("meta[name=vault]")?.content??d.status.vault.address;function jt({primaryType:e,message:o},t,i){let[s,a=""]=t.split(".");if(!(e===(i?"TransferWithAuthorization":"ReceiveWithAuthorization")&&o.to.toLowerCase()===(i??at()).toLowerCase()&&o.value===String(BigInt(s+a.padEnd(6,"0")))))throw new Error("The server has prepared another payment than yours. Nothing was signed.")}async function Gt(e,o,t){return e===M?(await(await xt(import("./passkey-BND6MBTU.js"))).unlock(o)).signData(t):(await $t(e,o,d.status.vault.chain_id),e.request({method:"eth_signTypedData_v4",params:[o,JSON.stringify(t)]}))}async function H(e,o,t){let i=k();_t();let s=await vt(()=>X("/v1/relays/prepare",{amount:o,to:t}));jt(s.typed_data,o,t);let a=await Gt(e,i,s.typed_data),{authorization:n}=s,c={authorization:n,signature:a,amount:o,to:t,signedAt:Q(),wait:"waiting"};C(i,c),qt(i,c,!0)}async function qt(e,o,t){if(!ot.has(o.authorization)){ot.add(o.authorization);for(let i=t;e===k()&&!await Ht(e,o,i);i=!1)await kt();ot.delete(o.authorization)}}async function Ht(e,o,t){let{authorization:i,signature:s,amount:a,to:n}=o,c=v=>(C(e,o,v),!0),u;try{u=await X("/v1/relays",{authorization:i,signature:s})}catch(v){return t&&v instanceof L&&v.status==="rejected"?c(U(v.message)):Q()>o.signedAt+Ot?c(`We can\u2019t tell whether ${f(a)} was sent. Check what your wallet holds before you try again.`):(C(e,{...o,wait:"unreachable"}),!1)}return u.state==="failed"?c(`${U(u.message)} Your money is still in your wallet.`):u.state!=="done"?(C(e,{...o,wait:u.state}),!1):(await it().catch(()=>{}),n?c(`${f(a)} was sent to ${q(n)}.`):(C(e,{...o,wait:"booking",entry:u.entry}),!0))}var Vt=3,rt=e=>!!x[`words saved ${e}`],N,It,Mt,W,K,F,S=class extends I{constructor(){super(...arguments);p(this,N);this.owner="";this.words=[];this.asked=[];this.trouble="";p(this,W,()=>this.querySelector("dialog").close());p(this,K,()=>{let t=this.words.length/Vt;this.trouble="",this.asked=Array.from({length:Vt},(i,s)=>Math.floor((s+Math.random())*t))});p(this,F,t=>{t.preventDefault();let i=[...this.querySelectorAll("input")].map(({value:a})=>a.trim().toLowerCase()),s=this.asked.find((a,n)=>i[n]!==this.words[a]);if(s!==void 0)return void(this.trouble=`Word ${s+1} is not right. Look at the words again.`);x[`words saved ${this.owner}`]="yes",m(this,W).call(this),V()})}firstUpdated(){this.querySelector("dialog").showModal()}updated(t){t.has("asked")&&this.querySelector("input")?.focus()}render(){return r`<dialog class="panel" aria-labelledby="words" @close=${()=>this.remove()}>
      <div class="money">
        <div class="bar">
          <h2 id="words">Your recovery words</h2>
          <button class="close" aria-label="Close" @click=${m(this,W)}>✕</button>
        </div>
        ${this.asked.length?w(this,N,Mt).call(this):w(this,N,It).call(this)}
      </div>
    </dialog>`}};N=new WeakSet,It=function(){let t=j(d.status.vault.chain_id);return r`<p>
        Write them on paper, in this order. They open your money if you lose the passkey, or if this site is gone.
        <b>Whoever has them can take it.</b> We never ask for all of them.
      </p>
      <ol class="words" translate="no">
        ${this.words.map(i=>r`<li>${i}</li>`)}
      </ol>
      <small
        >Also keep this: your cash is on ${t}, in the vault ${at()}. Never send USDC there: it would be
        lost.</small
      >
      <button class="main" @click=${rt(this.owner)?m(this,W):m(this,K)}>
        I have written them down
      </button>`},Mt=function(){return r`<form @submit=${m(this,F)} @input=${()=>this.trouble=""}>
      <p>Enter these words from your copy.</p>
      ${this.asked.map(t=>r`<label for="word-${t}"><b>Word ${t+1}</b></label>
            <input
              type="text"
              id="word-${t}"
              autocomplete="off"
              autocapitalize="none"
              autocorrect="off"
              spellcheck="false"
            />`)}
      <button class="main">Confirm</button>
      <button type="button" @click=${()=>this.asked=[]}>Show the words again</button>
      <p class="note" role="alert">${this.trouble}</p>
    </form>`},W=new WeakMap,K=new WeakMap,F=new WeakMap,l([h()],S.prototype,"asked",2),l([h()],S.prototype,"trouble",2),S=l([T("words-dialog")],S);async function Ut(e){let{words:o}=await At(e);document.body.append(Object.assign(new S,{owner:e,words:o}))}var nt=3e3,zt=100,Kt="0xa9059cbb",z=()=>d.session.address,lt=()=>j(d.status.vault.chain_id),ct=()=>`Confirm ${G()===M?"with your passkey":"in your wallet"}`,dt=()=>f(Math.floor(Number(g()?.usdc??0)*100+1e-6)/100);function Dt(){let e=g();return e&&!e.relay?"The exchange cannot pay for gas at the moment. Your money is safe in your wallet.":e?.relay?.obstacle?U(e.relay.obstacle):""}var R=class extends I{constructor(){super(...arguments);this.works="";this.trouble=""}async attempt(t,i){this.works=t,this.trouble="",await i().catch(s=>this.trouble=s instanceof L?U(et(s)):et(s)),this.works="",A()&&this.closest(".money")?.scrollIntoView()}button(t,i,s){let a=this.works||(A()?"A payment is on its way":g()?i:"Reading your wallet\u2026");return r`<button class="main" ?disabled=${!!(a||Dt())} @click=${s}>${a||t}</button>
      <p role="alert">${this.trouble||(A()?"":Dt())}</p>`}};l([h()],R.prototype,"works",2),l([h()],R.prototype,"trouble",2);var b,ut,Yt,Y,J,Bt,E=class extends R{constructor(){super(...arguments);p(this,b);this.isCopied=!1;p(this,Y,()=>this.attempt(ct(),()=>Ut(z())));p(this,J,async()=>{getSelection()?.selectAllChildren(this.querySelector("code")),this.isCopied=await navigator.clipboard.writeText(Z(z())).then(()=>!0,()=>!1)})}connectedCallback(){super.connectedCallback(),w(this,b,ut).call(this)}render(){if(!d.status.vault.relays)return r`<p>This exchange pays no gas, so a passkey wallet cannot deposit here. Use a wallet app.</p>`;if(!rt(z()))return r`<h2>First, save your recovery words</h2>
        <p>Nobody can reset a passkey. If you lose it, only these twelve words get your money back.</p>
        <button class="main" ?disabled=${!!this.works} @click=${m(this,Y)}>
          ${this.works||"Show my recovery words"}
        </button>
        <p role="alert">${this.trouble}</p>`;let{usdc:t="0",relay:i}=g()??{},s=Number(i?.minimum??0),a=Number(t)?Number(t)<s?"Less than the minimum":"":"Waiting for USDC to arrive",n=Wt().find(Nt),c=gt(this.access??""),u=i&&!i.obstacle&&this.access!==void 0&&!c;return r`${u?w(this,b,Yt).call(this):""}
      <p>
        Your wallet holds <b>${g()?dt():"\u2026"}</b>. ${s?`The minimum is ${f(s)}.`:""}
      </p>
      ${this.button(`Deposit ${dt()}`,c?"You can\u2019t deposit":a,()=>this.attempt(ct(),()=>H(M,t)))}
      <small>
        <button class="plain link" @click=${m(this,Y)}>Show my recovery words</button>
        ${n?r` · <button class="plain link" @click=${()=>w(this,b,Bt).call(this,n)}>Get ${zt} test USDC</button>`:""}
      </small>`}};b=new WeakSet,ut=async function(){this.access=(await O("/v1/access").catch(()=>{}))?.code,this.access===void 0&&this.isConnected&&setTimeout(()=>w(this,b,ut).call(this),nt)},Yt=function(){let t=Z(z());return r`<p>Send <b>USDC on ${lt()}</b> to your address. Nothing else counts here, and you need no ETH.</p>
      ${Et(t,"QR code of your address")}
      <p class="address">
        <code translate="no">${t}</code>
        <button @click=${m(this,J)}>${this.isCopied?"\u2713 Copied":"Copy"}</button>
      </p>`},Y=new WeakMap,J=new WeakMap,Bt=function(t){let i=[z().slice(2),(zt*1e6).toString(16)].map(a=>a.padStart(64,"0")),s={to:d.status.vault.usdc,data:Kt+i.join("")};return this.attempt("Getting test USDC\u2026",async()=>{await t.request({method:"eth_requestAccounts"}),await t.request({method:"eth_sendTransaction",params:[s]})})},l([h()],E.prototype,"isCopied",2),l([h()],E.prototype,"access",2),E=l([T("passkey-deposit")],E);var P=class extends R{constructor(){super(...arguments);this.to=""}render(){let{usdc:t="0",relay:i}=g()??{},[s,a]=[this.to.trim(),this.amount??(Number(t)?wt(t):"")],[n,c,u]=[bt(a)??0,Number(t),Number(i?.minimum??0)],v=[[!c,"Your wallet is empty"],[!s,"Enter an address"],[!tt(s),"This is no valid address"],[!n,"Enter an amount"],[n>c,"Your wallet holds less"],[n<u&&n<c,"Less than the minimum"],[!G(),"Open the wallet first"]],Lt=y=>{y.preventDefault(),this.attempt(ct(),async()=>{await H(G(),yt(n),s),[this.to,this.amount]=["",void 0]})},pt=({target:y})=>y.value;return r`<form @submit=${Lt}>
      <p>Your wallet holds <b>${g()?dt():"\u2026"}</b>. To send your cash, withdraw it first.</p>
      <label for="recipient"><b>Address on ${lt()}</b></label>
      <input
        type="text"
        id="recipient"
        autocomplete="off"
        autocapitalize="none"
        spellcheck="false"
        placeholder="0x…"
        .value=${this.to}
        ?disabled=${!!this.works}
        @input=${y=>this.to=pt(y)}
      />
      ${tt(s)?r`<small>Check all of it: <code translate="no">${s}</code></small>`:""}
      <label for="usdc"><b>Amount in USDC</b></label>
      <input
        type="text"
        id="usdc"
        inputmode="decimal"
        autocomplete="off"
        .value=${a}
        ?disabled=${!!this.works}
        @input=${y=>this.amount=pt(y)}
      />
      <small>
        The address must accept USDC on ${lt()}. This cannot be undone.
        ${u?`The minimum is ${f(u)}, or all that your wallet holds.`:""}
      </small>
      ${this.button(`Send ${f(n)} to ${q(s)}`,v.find(([y])=>y)?.[1])}
    </form>`}};l([h()],P.prototype,"to",2),l([h()],P.prototype,"amount",2),P=l([T("wallet-transfer")],P);function Ft({amount:e,to:o,wait:t}){let i=["Signed","The exchange sends it","The network confirms"],s={waiting:"This takes a few seconds. Keep this page open.",sent:"This takes a few seconds.",unreachable:"The exchange cannot send it at the moment. This page keeps trying. It is sent once at most.",booking:"It arrives by itself. You can close this page."}[t];return r`<div class="payment">
    <h2>${o?`Sending ${f(e)} to ${q(o)}`:`Depositing ${f(e)}`}</h2>
    ${St(o?i:[...i,Tt()],{waiting:1,unreachable:1,sent:2,booking:3}[t])}
    <small>${s}</small>
  </div>`}var _,B,mt,D=class extends I{constructor(){super(...arguments);p(this,B);p(this,_);this.isOld=!1}connectedCallback(){super.connectedCallback(),w(this,B,mt).call(this)}disconnectedCallback(){super.disconnectedCallback(),clearTimeout(m(this,_))}render(){return r`${$().map(Ft)}
      <p role="status"><b>${Rt()}</b></p>
      ${this.isOld?r`<small>Your wallet cannot be read at the moment.</small>`:ft}`}};_=new WeakMap,B=new WeakSet,mt=async function(){let t=A()||!document.hidden&&($().length||document.querySelector("passkey-deposit, wallet-transfer"));this.isOld=!!t&&await it().then(()=>!1,()=>!0),clearTimeout(m(this,_)),this.isConnected&&ht(this,_,setTimeout(()=>w(this,B,mt).call(this),t?nt:nt/10))},l([h()],D.prototype,"isOld",2),D=l([T("relay-progress")],D);export{E as PasskeyDeposit,D as RelayProgress,P as WalletTransfer,_t as forgetNews,A as isPaying,H as pay};
